package io.mobula.attach.client;

import io.mobula.api.error.ConnectionException;
import io.mobula.attach.message.NodeStatus;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.time.Duration;

/**
 * Asks one node about its tasks, objects and events, over one connection.
 *
 * <p>Thread safety: any thread. Questions are answered one after another.
 */
public final class WatchClient implements AutoCloseable {
    private final Link link;
    private final Duration timeout;

    private WatchClient(Link link, Duration timeout) {
        this.link = link;
        this.timeout = timeout;
    }

    /**
     * @param timeout for the handshake, and for each answer
     * @throws ConnectionException if the node does not answer in time
     */
    public static WatchClient open(Address node, Access access, Duration timeout) {
        return new WatchClient(Link.open(node, access, timeout), timeout);
    }

    /** @throws ConnectionException if no answer comes; this client can then no longer be used */
    public WatchAnswer ask(WatchAsk ask) {
        return link.ask(new ToNode.Watch(ask), timeout, ToDriver.Watched.class).answer();
    }

    /** Like {@link #ask(WatchAsk)}, for a question that takes longer by {@code more}, or has a known kind of answer. */
    public <T extends WatchAnswer> T ask(WatchAsk ask, Duration more, Class<T> kind) {
        WatchAnswer answer = link.ask(new ToNode.Watch(ask), timeout.plus(more), ToDriver.Watched.class)
                .answer();
        if (!kind.isInstance(answer)) throw Link.unexpected(link.node());
        return kind.cast(answer);
    }

    public NodeStatus status() {
        return link.ask(new ToNode.Status(), timeout, ToDriver.Status.class).node();
    }

    @Override
    public void close() {
        link.close();
    }
}
