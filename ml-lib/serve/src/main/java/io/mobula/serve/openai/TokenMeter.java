package io.mobula.serve.openai;

import io.mobula.serve.core.Window;
import java.util.Arrays;

/** Measures how fast one replica generates tokens, over the last ten seconds. Thread safety: any thread. */
public final class TokenMeter {
    private static final int SLOTS = 10;
    private static final long SLOT_NANOS = 1_000_000_000L;
    private static final double NANOS_PER_MILLI = 1e6;

    private final long beganNanos;
    private final Window firstTokens;
    private final long[] tokens = new long[SLOTS];
    private final long[] second = new long[SLOTS];
    private long total;

    public TokenMeter(long nowNanos) {
        beganNanos = nowNanos;
        firstTokens = new Window(nowNanos);
        Arrays.fill(second, -SLOTS);
    }

    /** Records the time that a streamed answer took until its first token. */
    public synchronized void began(long durationNanos, long nowNanos) {
        firstTokens.ended(durationNanos, nowNanos);
    }

    public synchronized void generated(long count, long nowNanos) {
        long now = (nowNanos - beganNanos) / SLOT_NANOS;
        int slot = (int) (now % SLOTS);
        if (second[slot] != now) tokens[slot] = 0;
        second[slot] = now;
        tokens[slot] += count;
        total += count;
    }

    public synchronized TokenFigures figures(long nowNanos) {
        long now = (nowNanos - beganNanos) / SLOT_NANOS;
        long recent = 0;
        for (int i = 0; i < SLOTS; i++) if (now - second[i] < SLOTS) recent += tokens[i];
        double seconds = Math.clamp((nowNanos - beganNanos) / (double) SLOT_NANOS, 1, SLOTS);
        Window.Rates first = firstTokens.rates(nowNanos);
        return new TokenFigures(
                total, recent / seconds, first.p50Nanos() / NANOS_PER_MILLI, first.p99Nanos() / NANOS_PER_MILLI);
    }
}
