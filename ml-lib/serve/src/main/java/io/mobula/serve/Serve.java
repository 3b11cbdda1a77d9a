package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.run.record.DryStart;
import io.mobula.serve.http.HttpLimits;
import io.mobula.serve.util.RetriedCalls;
import java.net.URI;
import java.util.Optional;

/**
 * Deploys models, or any other objects, on a cluster and makes them available over HTTP and through typed handles.
 *
 * {@snippet :
 * try (Serve serve = Serve.on(mobula).http(8000)) {
 *   serve.deployment("digits", Predictor.class).replicas(2).post("/digits", Image.class, Predictor::label).deploy(() -> new Predictor(model.get()));
 *   System.out.println(serve.uri());
 * }
 * }
 *
 * <p>Deployments run in detached actors of the namespace {@value #NAMESPACE}. {@link #close()} removes the deployments of this object. If {@link #keep()} was called, they keep serving after the program has ended, and another program
 * finds them with {@code Serve.on(mobula)}.
 *
 * <p>Delivery: if a replica is lost, its open requests go to other replicas. {@link Handle} describes the rules, which also hold for HTTP.
 *
 * <p>Thread safety: all methods from any thread. {@code http}, {@code deploy}, {@code promote}, {@code rollback}, {@code remove} and {@code close} block until they have finished.
 */
public interface Serve extends AutoCloseable {
    /** The namespace of the actors that run deployments and listeners. */
    String NAMESPACE = "serve";

    /**
     * The host for {@link #http(String, int)} that stands for the address of the listener's node: loopback on a cluster
     * of one machine and when embedded, the node's network address on a cluster of several.
     */
    String NODE_HOST = "node.host";

    /** Connects to the deployments of this cluster. The first call on a cluster starts the controller that manages them. */
    static Serve on(Mobula mobula) {
        DryStart.refuseChange();
        return Serving.on(mobula);
    }

    /** Returns the state of all deployments on this cluster, or empty if no controller runs. Never starts one. */
    static Optional<ServeStatus> status(Mobula mobula) {
        Optional<ActorHandle<Controller>> controller =
                mobula.withNamespace(NAMESPACE).find(Controller.class, Controller.NAME);
        return controller.map(c -> RetriedCalls.get(() -> c.call(Controller::status)));
    }

    /** Sets the limits for HTTP clients, such as the largest body. They apply to listeners that are opened after this call. Default {@link HttpLimits#defaults()}. */
    Serve limits(HttpLimits limits);

    /**
     * Lets web pages of these origins call the listeners of this object from a browser. Default: none.
     *
     * <p>Failure: {@code IllegalArgumentException} for a text that is no origin; {@code IllegalStateException} after {@link #http}.
     *
     * @param origins such as {@code https://app.example.org}, or {@code *} for all
     */
    default Serve cors(String... origins) {
        throw new UnsupportedOperationException(getClass().getName() + " has no CORS");
    }

    /**
     * Lets the listeners of this object speak only TLS, for HTTP and gRPC. They read the secret again each minute, so a renewed certificate needs no restart.
     *
     * <p>Failure: {@code ValueException} if there is no such secret; {@code IllegalArgumentException} if its certificate has expired or does not fit its key; {@code IllegalStateException} after {@link #http}.
     *
     * @param secret the name of a {@link io.mobula.api.Secret} that holds, in PEM, the server's certificate, those of intermediate authorities, and the key in PKCS #8
     */
    default Serve tls(String secret) {
        throw new UnsupportedOperationException(getClass().getName() + " has no TLS");
    }

    /**
     * Lets this object make deployments without a {@link Deployment#token} reachable from other machines, by a later
     * listener or deploy. Everyone who reaches the listener can then use them.
     */
    default Serve withoutTokens() {
        throw new UnsupportedOperationException(getClass().getName() + " has no listeners");
    }

    /**
     * Opens an HTTP listener on the loopback interface, which only programs on the same host can reach. Port 0 selects a free port; {@link #uri()} returns it.
     *
     * <p>Failure: {@link ServeException} if the port is in use or not permitted.
     */
    Serve http(int port);

    /**
     * Opens an HTTP listener on an address of a cluster node. With {@link #NODE_HOST}, or {@code 0.0.0.0} for all
     * interfaces, the cluster chooses the node, and moves the listener when that node leaves. With the address of a
     * node, the listener runs on that node whenever it is up. Port 0 selects a free port of {@code node.port-range}.
     *
     * <p>Failure: {@link ServeException} if other machines can reach the address, and a deployment with routes has no
     * {@link Deployment#token}, unless {@link #withoutTokens} allows that. Later deploys are checked in the same way.
     */
    Serve http(String host, int port);

    /**
     * Begins the description of a deployment. Set its options and routes, and then call {@link Deployment#deploy}.
     *
     * @param name letters, digits, '.', '_' and '-'. Clients of the Open Inference Protocol use it as the name of the model
     * @param type the class whose objects answer the requests
     */
    <A> Deployment<A> deployment(String name, Class<A> type);

    /**
     * Begins a deployment that serves a version of a {@linkplain io.mobula.workflow.Models model} with a {@link ModelServer}, under the name of the model. Set its options, and then call {@link Deployment#deploy()}.
     *
     * @param reference such as {@code delays@champion}; see {@link Deployment#model}
     */
    default Deployment<ModelServer> model(String reference) {
        return deployment(DeployedModel.nameIn(reference), ModelServer.class).model(reference);
    }

    /** Begins a deployment whose replicas each start an HTTP server. Set its options, and then call {@link Deployment#deploy()}. Its default for {@link Deployment#maxOngoing} is 128. */
    default Deployment<Server.Running> server(String name, Server server) {
        return deployment(name, Server.Running.class).withServer(server);
    }

    /**
     * Returns a handle on an existing deployment, of this or another program.
     *
     * <p>Failure: {@link ServeException} if no deployment has this name; {@code IllegalArgumentException} if it was deployed with another class.
     */
    <A> Handle<A> handle(String name, Class<A> type);

    /**
     * Lets the {@linkplain Deployment#canary canary} or {@linkplain Deployment#shadow shadow} of a deployment replace the version that serves, as in an update. Returns when it has.
     *
     * <p>Failure: {@link ServeException} if the deployment has neither, or for the same reasons as {@link Deployment#deploy}.
     */
    default void promote(String name) {
        promote(name, 100);
    }

    /**
     * Lets the canary or shadow of a deployment answer this share of the requests. If it needs more replicas for that, its share grows as they become ready.
     *
     * @param percent from 1 to 100; 100 is the same as {@link #promote(String)}
     */
    void promote(String name, int percent);

    /**
     * Returns a deployment to the version before the one that was deployed last. This ends a canary, a shadow or an unfinished update. Otherwise the previous version replaces the present one, as in an update, with its own options and token. Only one previous version is kept.
     *
     * <p>Failure: {@link ServeException} if there is no earlier version, or if it no longer starts.
     */
    void rollback(String name);

    /** Removes a deployment: its replicas finish their requests and end. Returns when the last replica has ended, or at once if no deployment has this name. */
    void remove(String name);

    /**
     * Returns the state of all deployments on this cluster.
     *
     * <p>Cost: one call to the controller.
     */
    ServeStatus status();

    /**
     * Returns the address of the listener that this object opened last. If it has opened none, returns the address of the cluster's newest listener, which another program has opened.
     *
     * <p>Cost: one call to the controller, if the listener can move to another machine.
     *
     * <p>Failure: {@code IllegalStateException} if the cluster has no listener.
     */
    URI uri();

    /**
     * Blocks while a deployment of this object exists, so that the program keeps serving. Returns when all were removed, for example by {@code mobula serve remove}, or when another thread has closed this object. If Ctrl-C ends the program meanwhile, this object is {@linkplain #close() closed} first.
     *
     * <p>Failure: {@code WaitInterruptedException} if the thread is interrupted; {@code SessionException} if the cluster is lost.
     */
    void await();

    /** Keeps all deployments and listeners running after {@link #close()} and after the end of the program. */
    Serve keep();

    /** Removes the deployments of this object. If no deployment is left on the cluster, its listeners and the controller end, too. After {@link #keep()}, everything keeps running. */
    @Override
    void close();
}
