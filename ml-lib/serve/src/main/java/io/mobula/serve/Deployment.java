package io.mobula.serve;

import static io.mobula.serve.util.Arguments.atLeast;
import static io.mobula.serve.util.Arguments.percent;
import static io.mobula.serve.util.Arguments.positive;
import static io.mobula.serve.util.Arguments.positiveNanos;

import io.mobula.api.ActorFactory;
import io.mobula.api.Secret;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.serve.core.ErrorLimit;
import io.mobula.serve.core.HealthLimits;
import io.mobula.serve.core.Split;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.routing.BearerToken;
import io.mobula.serve.util.Arguments;
import io.mobula.workflow.Mlflow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Describes a deployment: the class to serve, its options and its HTTP routes. {@link #deploy} starts it.
 *
 * <p>Immutable: each method returns a new value.
 *
 * @param <A> the deployed class. Any class will do: it gets one request at a time, unless you raise {@link #maxOngoing}
 */
public final class Deployment<A> {
    /** Null while a file of deployments is only checked. */
    private final @Nullable Serving cluster;

    private final DeploymentDraft draft;

    private Deployment(@Nullable Serving cluster, DeploymentDraft draft) {
        this.cluster = cluster;
        this.draft = draft;
    }

    static <A> Deployment<A> of(String name, Class<A> type) {
        if (!name.matches("[A-Za-z0-9._-]+")) {
            throw new IllegalArgumentException(
                    "Deployment \"" + name + "\": a name may only contain letters, digits, '.', '_' and '-'");
        }
        return new Deployment<>(null, new DeploymentDraft(name, type, new Options(), List.of()));
    }

    Deployment<A> on(Serving serving) {
        return new Deployment<>(serving, draft);
    }

    Deployment<A> with(Consumer<Options> change) {
        return new Deployment<>(cluster, draft.with(change));
    }

    /** Sets a fixed number of replicas. Default 1. Replaces {@link #autoscale}. */
    public Deployment<A> replicas(int count) {
        return with(o -> {
            o.replicas = atLeast(1, "replicas", count);
            o.scaling = Optional.empty();
            o.targetMetric = Optional.empty();
        });
    }

    /** Lets the number of replicas follow the load. A deploy starts with as many as serve now, and with at least one. Replaces {@link #replicas}. */
    public Deployment<A> autoscale(Autoscaling how) {
        return with(o -> {
            o.replicas = Math.max(1, how.rule().min());
            o.scaling = Optional.of(how.rule());
            o.targetMetric = how.metric();
        });
    }

    /**
     * Sends HTTP requests with equal keys to the same replica, as long as it is not much busier than the others. A key also stays on one side of a {@link #canary}. A request without a key goes to any replica. Default: requests have no key.
     *
     * <p>This is a preference for caches: two replicas may run requests of one key at the same time.
     */
    public Deployment<A> key(RequestKey where) {
        return with(o -> o.key = Optional.of(where.source()));
    }

    /**
     * Gives each key its own object, such as a model for each customer. The factory runs at the first request of a key on a replica, and reads {@link ReplicaContext#key}. Each request needs a key, from {@link #key} or {@link Handle#withKey}.
     *
     * <p>The factory continues when its requests time out. After a failure, the next request tries again. A batch
     * contains only one key.
     *
     * <p>Failure: if the factory throws an exception, only the requests that wait for that object fail. An update can neither add nor remove this option.
     *
     * @param maxObjects with this many objects, a replica drops the one that was used longest ago, when no request uses it. It closes an {@code AutoCloseable}
     */
    public Deployment<A> objectPerKey(int maxObjects) {
        return with(o -> o.objectsOfKeys = Optional.of(atLeast(1, "objectPerKey", maxObjects)));
    }

    /**
     * Runs this version beside the one that serves, and lets it answer a random share of the requests. It gets the same share of its replicas, and at least one. {@link Serve#promote} and {@link Serve#rollback} end this state.
     *
     * <p>Until then, the routes and limits of the version that serves apply. If none serves, this option has no effect. Replaces {@link #shadow}.
     *
     * <p>Another deploy or a removal cancels the run {@code rollout.NAME}, unless this version has replaced the old
     * one.
     *
     * @param percent from 1 to 99
     */
    public Deployment<A> canary(int percent) {
        return with(o -> o.split = Optional.of(new Split(Split.Kind.CANARY, percent(99, "canary", percent), false)));
    }

    /**
     * Runs this version beside the one that serves, like {@link #canary}, but sends it copies of requests and drops its answers. Copies for which it has no room are left out. Replaces {@code canary}.
     *
     * <p>A copied request runs twice, so its side effects happen twice.
     *
     * @param percent from 1 to 100
     */
    public Deployment<A> shadow(int percent) {
        return with(o -> o.split = Optional.of(new Split(Split.Kind.SHADOW, percent(100, "shadow", percent), false)));
    }

    /**
     * Returns to the earlier version if too many requests of this one fail: at least five, and too many to be chance. A request fails if the route throws an exception other than {@code BadRequest}. The death of a replica counts as one failure. Default: never.
     *
     * @param share by how much the share of failed requests may exceed that of the earlier version; 0.05 means five percentage points
     * @param watch how long the rule still holds after this version has replaced the earlier one
     */
    public Deployment<A> rollbackOnErrors(double share, Duration watch) {
        if (!(share >= 0 && share < 1))
            throw new IllegalArgumentException("The share of rollbackOnErrors is " + share
                    + ": it must be at least 0 and less than 1, such as 0.05");
        return with(o -> o.errorLimit = Optional.of(new ErrorLimit(share, positiveNanos("watch", watch))));
    }

    /** Sets the resources that each replica reserves on its node until it ends. Default none. */
    public Deployment<A> resources(Resources ofEach) {
        return with(o -> o.each = ofEach);
    }

    /**
     * Sends a file, or a folder with all its contents, to the nodes of the replicas. The factory finds the copy with {@link ReplicaContext#file}. {@link #deploy} reads the file and stores it like a captured model, so later changes have no effect.
     *
     * <p>Failure: {@code IllegalArgumentException} if the path does not exist, or if its last part equals that of another file.
     */
    public Deployment<A> file(Path path) {
        return new Deployment<>(cluster, draft.withFile(path));
    }

    /**
     * Sends the files of a version of a {@linkplain io.mobula.workflow.Models model} to the replicas. The factory finds their folder with {@code ReplicaContext.current().file("model")}.
     *
     * <p>{@link #deploy} resolves the reference once, and stores the files with the deployment. So neither a moved alias nor a restart changes the version that serves.
     *
     * <p>Failure: {@code deploy} throws {@code WorkflowException} if there is no such version, and {@link ServeException} if it is blocked.
     *
     * @param reference such as {@code delays@champion} or {@code delays@7}; or {@code models:/delays@champion} or {@code models:/delays/7} for a version in {@linkplain #mlflow MLflow}
     */
    public Deployment<A> model(String reference) {
        var _ = DeployedModel.nameIn(reference); // refuses a wrong form
        return with(o -> o.model = Optional.of(reference));
    }

    /** Sets the server of a {@link #model} whose reference begins with {@code models:/}. Default {@link Mlflow#fromEnvironment}. */
    public Deployment<A> mlflow(Mlflow server) {
        return with(o -> o.mlflow = Optional.of(server));
    }

    /**
     * Sets an environment variable of the replicas. The value is stored as plain text; see {@link #environmentSecret}.
     *
     * <p>On a cluster, each replica of a deployment with variables runs in a JVM of its own, with a new working folder. So {@code System.getenv}, native libraries and child processes see the variable. On an embedded node, for names that begin with {@code MOBULA_}, and if the variables contain a NUL character or exceed 32 KiB together, only {@link ReplicaContext#environment} shows it, and {@link #deploy} warns of that.
     *
     * <p>Failure: {@code IllegalArgumentException} if the name is blank or contains {@code =}.
     */
    public Deployment<A> environment(String variable, String value) {
        if (ProcessVariables.secretIn(value).isPresent()) ProcessVariables.checkPlain(variable, value);
        return new Deployment<>(cluster, draft.withVariable(variable, value));
    }

    /**
     * Sets an environment variable like {@link #environment}, to the value of a {@link Secret}. The deployment stores only the secret's name. Each replica gets the value that the secret has when the replica starts, and masks it in its output.
     *
     * <p>Failure: {@link #deploy} throws {@code ValueException} if there is no such secret.
     */
    public Deployment<A> environmentSecret(String variable, String secret) {
        return new Deployment<>(cluster, draft.withVariable(variable, ProcessVariables.ofSecret(secret)));
    }

    /** Sets the number of calls that a replica runs at the same time. A batch counts as one call, and so does a stream until it ends. Default 1. Raise it only if the class is thread safe. */
    public Deployment<A> maxOngoing(int calls) {
        return with(o -> o.maxOngoing = Optional.of(atLeast(1, "maxOngoing", calls)));
    }

    /**
     * Limits the requests that wait for a free replica or for their batch. Each HTTP listener and each process with handles has a queue of its own. Default 256.
     *
     * <p>Failure: when the queue is full, an HTTP client gets status 503 with {@code Retry-After}, and a call through a {@link Handle} throws {@code ActorQueueFullException}.
     */
    public Deployment<A> maxQueued(int requests) {
        return with(o -> o.maxQueued = atLeast(0, "maxQueued", requests));
    }

    /**
     * Sets how often a request is sent to another replica after its replica was lost and may already have run it. Default 3.
     *
     * <p>With the default a request can run more than once, which does no harm to inference. Set 0 for requests that must not run twice.
     *
     * <p>After a crash, the replica's requests run again one at a time, for at most 10 s or half of the timeout. This
     * search ends earlier if the queue is more than half full. The remaining requests then run together.
     */
    public Deployment<A> maxRetries(int count) {
        return with(o -> o.retries = atLeast(0, "maxRetries", count));
    }

    /**
     * Sets the largest number of requests in a batch, for routes of {@link #postBatched} and {@link #inferenceBatched}, and for {@link Handle#callBatched}. Default 32.
     *
     * <p>Batches grow with the load: a request goes to an idle replica at once, and requests that arrive while all replicas are busy share the next batch.
     */
    public Deployment<A> batch(int max) {
        return with(o -> {
            o.batchMax = atLeast(1, "max", max);
            o.batchWait = Optional.empty();
        });
    }

    /**
     * Sets the size of batches like {@link #batch(int)}, but with a fixed wait. Use it if full batches matter more than latency.
     *
     * @param wait how long the first request of a batch waits for others, even if a replica is idle
     */
    public Deployment<A> batch(int max, Duration wait) {
        if (wait.isNegative()) throw new IllegalArgumentException("wait is " + wait + ": it must not be negative");
        return with(o -> {
            o.batchMax = atLeast(1, "max", max);
            o.batchWait = Optional.of(wait);
        });
    }

    /**
     * Limits the time from a request's arrival to its answer. Default 60 s.
     *
     * <p>A health check gets this time too, but at least 10 s. In an idle replica it gets only 10 s. In Python, a
     * request that waits behind one call for 2 s may go to another replica.
     *
     * <p>If no replica has been ready for this whole time, HTTP requests get 503 at once, unless the deployment scales
     * to zero.
     *
     * <p>Failure: after this time an HTTP client gets status 504, and a call through a {@link Handle} fails with {@code TaskTimedOutException}.
     */
    public Deployment<A> timeout(Duration longest) {
        return with(o -> o.timeout = positive("timeout", longest));
    }

    /** Sets how long a request may still run after its {@link #timeout} has interrupted it. Then its replica is replaced. A late health check gets the same time. Default 30 s. */
    public Deployment<A> grace(Duration longest) {
        return with(o -> o.health = new HealthLimits(positiveNanos("grace", longest), o.health.maxMemoryBytes()));
    }

    /**
     * Replaces a replica whose memory grows beyond this size. It serves until its replacement is ready. For a Python class or a server, its processes count; for a Java class, all live objects of its JVM.
     *
     * <p>Default: a replica is replaced when less than a tenth of the memory is free, and it has grown by more than that rest.
     */
    public Deployment<A> maxMemory(Bytes size) {
        if (size.count() == 0) throw new IllegalArgumentException("maxMemory is 0: it must be positive");
        return with(o -> o.health = new HealthLimits(o.health.graceNanos(), Optional.of(size.count())));
    }

    /**
     * Lets clients submit a request with the header {@code Prefer: respond-async}. The listener stores the request as a run, and answers with status 202 and the {@code Location} of the later answer. Streaming routes and inference requests are always answered at once. The answer of a {@link Server} is collected, up to 16 MiB. Default: the header has no effect.
     *
     * @param longest replaces {@link #timeout} for a submitted request
     */
    public Deployment<A> respondAsync(Duration longest) {
        return with(o -> o.asyncTimeout = Optional.of(Duration.ofNanos(positiveNanos("respondAsync", longest))));
    }

    /** Limits the time that {@link #deploy} waits until all replicas are ready. Default 2 min. */
    public Deployment<A> deployTimeout(Duration longest) {
        return with(o -> o.deployTimeout = positive("deployTimeout", longest));
    }

    /**
     * Limits the time that a replica of this version gets for its open requests and its shutdown when an update, scaling or a removal ends it. Set it if streams may be endless. Default: the replica runs as long as a client waits for it, and then gets 30 s to shut down; only a removal ends streams, after {@link #timeout} and half a minute.
     *
     * <p>Failure: after this time its requests count as lost, so {@link #maxRetries} applies, and its streams end with an error.
     */
    public Deployment<A> drainTimeout(Duration longest) {
        return with(
                o -> o.drainTimeout = Optional.of(Duration.ofNanos(Arguments.positiveNanos("drainTimeout", longest))));
    }

    /**
     * Lets only those HTTP requests pass that have the header {@code Authorization: Bearer <token>}; others get status 401. Calls through a {@link Handle} and checks of readiness need no token. Default: the routes are open.
     *
     * <p>The cluster stores only a hash of the token. If others can read the network, open the listener with {@link Serve#tls}.
     *
     * @param token 16 to 512 random characters of ASCII, without spaces
     */
    public Deployment<A> token(String token) {
        if (!BearerToken.isWellFormed(token))
            throw new IllegalArgumentException("The token of deployment " + draft.name()
                    + " must have 16 to 512 characters of ASCII, without spaces. `openssl rand -hex 32` prints one");
        return with(o -> o.tokenHash = Optional.of(BearerToken.hash(token)));
    }

    /**
     * Adds an HTTP route for POST requests. The body of a request is an input in JSON; the answer is the result of the route in JSON. With {@link Media} or {@link Form} as the input, the route takes other bodies. A result that is a {@code Media} is sent unchanged.
     *
     * @param path begins with a slash, and may have parameters as for {@link #route}. {@code /v2} itself, {@code /v2/health}, {@code /v2/models} and {@code /v2/repository} with the paths below them, and paths that begin with {@code /-} are reserved
     * @param input the class that the JSON is converted to
     */
    public <I, O> Deployment<A> post(String path, Class<I> input, Route<? super A, I, O> route) {
        return with(new RouteDraft.Single(draft.postKey(path, input), input, route));
    }

    /** Adds an HTTP route like {@link #post}, but collects requests of all clients into batches. The route takes a list of inputs and must return a list with one result for each, in the same order. */
    public <I, O> Deployment<A> postBatched(String path, Class<I> input, Route<? super A, List<I>, List<O>> route) {
        return with(new RouteDraft.Batched(draft.postKey(path, input), input, route));
    }

    /**
     * Adds an HTTP route like {@link #post}, whose answer is sent while the route runs. Each element is one line of JSON, or a server-sent event if the client accepts {@code text/event-stream}.
     *
     * <p>The {@link #timeout} limits the wait for each element. Elements that are {@link Media} are sent unchanged, as the parts of one body. Once the first one was sent, the request is not repeated.
     */
    public <I, O> Deployment<A> postStream(String path, Class<I> input, StreamRoute<? super A, I, O> route) {
        return with(new RouteDraft.Streamed(draft.postKey(path, input), input, route));
    }

    /**
     * Adds an HTTP route like {@link #post}, but for GET requests. A path may have one route for each of the two methods.
     *
     * @param input a record with a component for each parameter of the query, or {@code Map}. A component that is a list gets all values of its parameter
     */
    public <I, O> Deployment<A> get(String path, Class<I> input, Route<? super A, I, O> route) {
        return with(new RouteDraft.Single(draft.getKey(path, input), input, route));
    }

    /** Adds an HTTP route with the input of {@link #get} and the answer of {@link #postStream}, as a browser's {@code EventSource} needs it. */
    public <I, O> Deployment<A> getStream(String path, Class<I> input, StreamRoute<? super A, I, O> route) {
        return with(new RouteDraft.Streamed(draft.getKey(path, input), input, route));
    }

    /**
     * Adds an HTTP route for any method, whose path may have parameters. It can return a {@link WebResponse}, like every route.
     *
     * <p>Failure: {@code IllegalArgumentException} if some request would also fit another route, and neither path is narrower than the other.
     *
     * @param methodAndPath such as {@code PUT /items/{id}}. A path alone takes all methods. {@code {rest...}} at the end takes the rest of the path
     * @param input {@link WebRequest}, or an input of {@link #get} or {@link #post}. A parameter of the path fills the component of its name. The other components come from the query for GET, DELETE and OPTIONS, and otherwise from the JSON body
     */
    public <I, O> Deployment<A> route(String methodAndPath, Class<I> input, Route<? super A, I, O> route) {
        return with(new RouteDraft.Single(draft.key(methodAndPath, input), input, route));
    }

    /** Adds an HTTP route with the input of {@link #route} and the answer of {@link #postStream}. */
    public <I, O> Deployment<A> routeStream(String methodAndPath, Class<I> input, StreamRoute<? super A, I, O> route) {
        return with(new RouteDraft.Streamed(draft.key(methodAndPath, input), input, route));
    }

    /** Serves the deployment as a model of the Open Inference Protocol, under {@code /v2/models/<name of the deployment>} and over gRPC on the same port. The signature is the model's metadata, and requests are checked against it. */
    public Deployment<A> inference(ModelSignature signature, Route<? super A, InferRequest, InferResponse> route) {
        return with(new RouteDraft.Inference(signature, route, false));
    }

    /**
     * Serves a model like {@link #inference(ModelSignature, Route)}, but joins the requests of all clients along the first axis of their inputs. Each output must have one row for each row of the inputs, and no row may depend on another. {@link #batch} limits the number of requests.
     *
     * <p>Failure: {@code IllegalArgumentException} if the first dimension of a declared tensor is not -1.
     */
    public Deployment<A> inferenceBatched(
            ModelSignature signature, Route<? super A, InferRequest, InferResponse> route) {
        return with(new RouteDraft.Inference(signature, route, true));
    }

    /** Serves a model like {@link #inference(ModelSignature, Route)}, as version 1 and without declared inputs and outputs: requests are not checked. */
    public Deployment<A> inference(Route<? super A, InferRequest, InferResponse> route) {
        return inference(ModelSignature.none(), route);
    }

    private Deployment<A> with(RouteDraft route) {
        return new Deployment<>(cluster, draft.with(route));
    }

    /**
     * Starts the deployment, and returns when it answers requests. If a deployment of this name exists, its replicas are replaced one after another, without an interruption.
     *
     * <p>The factory runs once in each replica and creates the object that answers its requests. It may capture models of several gigabytes, by value or as a ref. Captured values are stored on the disks of two nodes before this method returns, so they outlive this program. If it takes more than a few seconds, it prints what it waits for to the error output.
     *
     * <p>Failure: {@link ServeException} if the factory throws an exception, which is then the cause, or if the replicas are not ready in time. If an earlier version exists, it keeps serving. The code is {@code DEPLOYMENT_NAME_TAKEN} if another
     * {@link Serve} has deployed a different class under this name. In strict mode, {@code CaptureException} if the factory or a route uses a static field that the program changes.
     */
    public Handle<A> deploy(ActorFactory<? extends A> factory) {
        if (options().server.isPresent())
            throw new IllegalArgumentException(
                    "The replicas of " + draft.name() + " are servers: call deploy() without a factory");
        return draft.deploy(Objects.requireNonNull(cluster), factory);
    }

    /** Like {@link #deploy(ActorFactory)}, with the constructor without parameters as the factory. For {@link Serve#server}, each replica starts the program. */
    @SuppressWarnings("unchecked") // only a deployment of this type has a server
    public Handle<A> deploy() {
        if (options().server.isPresent()) return (Handle<A>) draft.deployServer(Objects.requireNonNull(cluster));
        return deployWith(NamedMethod.constructorOf(draft.type()));
    }

    @SuppressWarnings("unchecked") // the constructor is that of the deployed class
    private Handle<A> deployWith(NamedMethod constructor) {
        return (Handle<A>) ((Deployment<Object>) this).deploy(constructor::create);
    }

    Deployment<A> withServer(Server server) {
        return new Deployment<>(cluster, draft.withServer(server));
    }

    Options options() {
        return draft.options();
    }

    /** Returns this deployment, or throws {@code IllegalArgumentException} if its options contradict each other. */
    Deployment<A> consistent() {
        draft.checkConsistent();
        return this;
    }
}
