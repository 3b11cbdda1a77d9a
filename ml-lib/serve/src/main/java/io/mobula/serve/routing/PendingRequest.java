package io.mobula.serve.routing;

import io.mobula.api.spi.TraceContext;
import io.mobula.serve.core.BatchGroup;
import io.mobula.serve.core.Ticket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A request that has not been answered yet, with the future for its answer. */
public final class PendingRequest {
    private final Object item;
    private final Optional<TraceContext> span;
    private final CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
    private final Ticket<PendingRequest> ticket;
    /** Why the last call with this request was lost; null if none was. Set before the request is sent again or refused. */
    public volatile @Nullable Throwable lost;

    public PendingRequest(Object item, BatchGroup group, Demands demands, Optional<TraceContext> span) {
        this.span = span;
        this.item = item;
        this.ticket = new Ticket<>(this, group, demands.version(), demands.key());
    }

    public Object item() {
        return item;
    }

    /** The span that waits for the answer. */
    public Optional<TraceContext> span() {
        return span;
    }

    /** The item for a copy of this request that a shadow runs. */
    public Object itemForShadow() {
        return item instanceof Relay relay ? relay.withoutClient() : item;
    }

    /** Whether the client already has a part of the answer. */
    public boolean isStreaming() {
        return item instanceof Relay relay && relay.hasBegun();
    }

    public Ticket<PendingRequest> ticket() {
        return ticket;
    }

    /** Completes once, on any thread, with the answer or an exception. */
    public CompletableFuture<@Nullable Object> answer() {
        return answer;
    }
}
