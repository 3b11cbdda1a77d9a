package io.mobula.attach.server;

import io.mobula.access.Principal;
import io.mobula.api.error.ErrorCode;
import io.mobula.attach.message.AttachTiming;
import io.mobula.attach.message.Connection;
import io.mobula.call.Conduit;
import io.mobula.call.ConnectionConsumer;
import io.mobula.call.Hello;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.ControlEvent;
import io.mobula.system.Threads;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Serves drivers and command lines that are attached to this node. {@link io.mobula.call.Listener} has accepted their
 * connections.
 *
 * <p>Thread safety: any thread. Each connection has a virtual thread that reads it.
 */
public final class AttachServer implements ConnectionConsumer, AutoCloseable {
    /** The largest number of attached drivers and command lines. */
    static final int MAX_CONNECTIONS = 4_096;

    private final SharedServices services;
    private final Set<ServedConnection> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * The services that all connections share.
     *
     * @param answers runs the sending of delayed answers
     * @param admission empty in a process without the cluster's token
     */
    record SharedServices(
            AttachHost host,
            ControlClient control,
            DriverLeases leases,
            Capabilities capabilities,
            AttachTiming timing,
            Announcements announcements,
            ExecutorService answers,
            HomeRelay relay,
            Optional<Admission> admission) {}

    public AttachServer(
            AttachHost host,
            ControlClient control,
            DriverLeases leases,
            Capabilities capabilities,
            AttachTiming timing,
            Optional<Admission> admission) {
        var announcements = new Announcements();
        ExecutorService answers = Executors.newVirtualThreadPerTaskExecutor();
        services = new SharedServices(
                host,
                control,
                leases,
                capabilities,
                timing,
                announcements,
                answers,
                new HomeRelay(host, answers),
                admission);
        control.subscribe(event -> {
            announcements.changed();
            if (event instanceof ControlEvent.Died died) leases.died(died.process());
        });
    }

    /** Serves a dialer that has the token of this process. */
    @Override
    public void accept(Conduit channel, Hello hello) {
        accept(channel, hello, Principal.MEMBER);
    }

    public void accept(Conduit channel, Hello hello, Principal who) {
        Threads.virtual("attach-" + hello.from()).start(() -> serve(channel, hello, who));
    }

    private void serve(Conduit channel, Hello hello, Principal who) {
        var connection = new Connection(channel, services.timing());
        var served = new ServedConnection(services, connection, hello, who);
        connections.add(served);
        try {
            if (connections.size() > MAX_CONNECTIONS) {
                String text = "this node has reached its limit of " + MAX_CONNECTIONS + " attached connections";
                served.refuse(ErrorCode.CONNECTION_REFUSED, text + ". Try another node.");
            } else if (!closed) {
                served.serve();
            }
        } finally {
            connection.close();
            connections.remove(served);
        }
    }

    /** Closes all connections. Their drivers connect to other nodes. */
    @Override
    public void close() {
        closed = true;
        connections.forEach(ServedConnection::close);
        services.answers().shutdown();
    }
}
