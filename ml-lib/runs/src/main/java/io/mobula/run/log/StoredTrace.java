package io.mobula.run.log;

import io.mobula.api.spi.TraceContext;
import io.mobula.api.spi.UnreadableRecord;
import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;

/** The stored form of a span: the two headers of W3C Trace Context. */
record StoredTrace(@Field(1) String traceparent, @Field(2) String tracestate) implements StandIn<TraceContext> {
    static StoredTrace of(TraceContext span) {
        return new StoredTrace(span.traceparent(), span.state());
    }

    @Override
    public TraceContext original() {
        return TraceContext.parse(traceparent, tracestate)
                .orElseThrow(() -> new UnreadableRecord("its trace is not valid"));
    }
}
