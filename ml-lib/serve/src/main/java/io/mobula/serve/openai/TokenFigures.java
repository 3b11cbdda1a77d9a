package io.mobula.serve.openai;

import java.util.Locale;

/**
 * The tokens that a replica or a deployment has generated. The rate and the percentiles cover the last ten seconds.
 *
 * @param tokens the number since the replicas started
 * @param firstP50Millis the median time from the arrival of a streamed request in its replica to its first token; 0 without such requests. For a deployment, the value of the slowest replica
 * @param firstP99Millis the 99th percentile of that time
 */
public record TokenFigures(long tokens, double tokensPerSecond, double firstP50Millis, double firstP99Millis) {
    public TokenFigures plus(TokenFigures other) {
        return new TokenFigures(
                tokens + other.tokens,
                tokensPerSecond + other.tokensPerSecond,
                Math.max(firstP50Millis, other.firstP50Millis),
                Math.max(firstP99Millis, other.firstP99Millis));
    }

    /** A line for {@code mobula serve status}. */
    public String line() {
        String rate = String.format(Locale.ROOT, "%.1f tokens/s  %d tokens in all", tokensPerSecond, tokens);
        if (firstP99Millis == 0) return rate;
        return rate
                + String.format(Locale.ROOT, "  first token p50 %.1f ms  p99 %.1f ms", firstP50Millis, firstP99Millis);
    }
}
