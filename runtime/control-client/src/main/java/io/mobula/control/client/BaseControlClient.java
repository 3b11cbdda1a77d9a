package io.mobula.control.client;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.PublishedState;
import java.util.function.Consumer;

/** Base class of control clients that get the log's events from an {@link EventFeed}. Subclasses close the feed. */
public abstract class BaseControlClient implements ControlClient {
    protected final EventFeed feed;

    protected BaseControlClient(EventFeed feed) {
        this.feed = feed;
    }

    @Override
    public final ClusterView view() {
        return feed.view();
    }

    @Override
    public final PublishedState published() {
        return feed.latest();
    }

    @Override
    public final void subscribe(Consumer<ControlEvent> listener) {
        feed.subscribe(listener);
    }
}
