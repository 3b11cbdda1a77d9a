package io.mobula.core.earlier;

import io.mobula.api.spi.NamedBody;
import java.util.regex.Pattern;

/** Recognizes unlisted calls by their names, for the processes and libraries of earlier releases, which mark none (ADR 101). */
public final class UnlistedNames {
    private static final String WORKFLOW_ACTOR =
            "(?:steps-\\p{XDigit}{8,}-\\d+-\\d+|decider-\\p{XDigit}{8,}|run-holder-[-\\p{XDigit}]{36}(?:@[-\\w]+)?)";
    private static final Pattern CALLS = Pattern.compile("(?:" + WORKFLOW_ACTOR
            + "|ingress \\S+:\\d+|starter .+ [-\\p{XDigit}]{36}|ReportInbox|train .+ attempt \\d+ mailbox)\\..+"
            // Only the regular calls, because a program may also have an actor with this name.
            + "|controller\\.(?:addresses|changed|listeners|\\(lambda in (?:follow|details)\\))");
    private static final Pattern REPLICA_CALLS =
            Pattern.compile("replica .+#\\d+\\.(?:isProcessEnding|report|counts|drain|lives)");
    private static final Pattern SHARD_STARTS = Pattern.compile("\\S+/\\S+@\\p{XDigit}{8}#\\d+\\.on");

    /** Compared before the patterns, because every call is checked when it arrives. */
    private static final String[] BEGINNINGS = {
        "steps-", "decider-", "run-holder-", "controller.", "ingress ", "starter ", "ReportInbox.", "train "
    };

    private UnlistedNames() {}

    /** @param name the name of a task or an actor call, such as {@code hits.increment} */
    public static boolean contains(String name) {
        if (name.endsWith(NamedBody.UNLISTED)) return true;
        // Requests are lambdas, whose names end with a bracket.
        if (name.startsWith("replica "))
            return !name.endsWith(")") && REPLICA_CALLS.matcher(name).matches();
        if (name.endsWith(".askShard")) return true;
        if (name.endsWith(".on") && SHARD_STARTS.matcher(name).matches()) return true;
        for (String beginning : BEGINNINGS)
            if (name.startsWith(beginning)) return CALLS.matcher(name).matches();
        return false;
    }
}
