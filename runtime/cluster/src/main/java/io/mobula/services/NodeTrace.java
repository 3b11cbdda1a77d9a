package io.mobula.services;

import io.mobula.attach.client.WatchClient;
import io.mobula.cli.watch.WatchSource.NodeSpans;
import io.mobula.watch.WatchAnswer;
import io.mobula.watch.WatchAsk;
import java.time.Instant;

/** Reads one node's part of a timeline and converts its times to this machine's clock. */
final class NodeTrace {
    /**
     * The number of clock readings. The one with the shortest round trip gives the most exact difference between the
     * clocks.
     */
    private static final int ROUNDS = 7;

    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final long NANOS_PER_MICRO = 1_000;

    private NodeTrace() {}

    static NodeSpans read(String node, WatchClient client) {
        long skew = skewMicros(client);
        if (!(client.ask(new WatchAsk.Spans(WatchAsk.MOST_SPANS)) instanceof WatchAnswer.Spans spans))
            throw JobsService.unexpected();
        return new NodeSpans(
                node,
                skew,
                spans.zeroMicros() - skew,
                spans.spans(),
                spans.threads(),
                spans.total() - spans.spans().size());
    }

    static long skewMicros(WatchClient client) {
        long quickest = Long.MAX_VALUE;
        long skew = 0;
        for (int i = 0; i < ROUNDS; i++) {
            long before = nowMicros();
            if (!(client.ask(new WatchAsk.Clock()) instanceof WatchAnswer.Clock(long there)))
                throw JobsService.unexpected();
            long took = nowMicros() - before;
            if (took >= quickest) continue;
            quickest = took;
            skew = there - (before + took / 2);
        }
        return skew;
    }

    private static long nowMicros() {
        Instant now = Instant.now();
        return now.getEpochSecond() * MICROS_PER_SECOND + now.getNano() / NANOS_PER_MICRO;
    }
}
