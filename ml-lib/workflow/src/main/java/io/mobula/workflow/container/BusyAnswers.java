package io.mobula.workflow.container;

import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognises the refusals of Kubernetes that end by themselves. Kubernetes reports their causes only as text. */
final class BusyAnswers {
    private static final Pattern FULL_QUOTA =
            Pattern.compile("exceeded quota: (\\S+), requested: (\\S+), used: \\S+, limited: (\\S+)");

    /** After each of these, the server has stored nothing, so the request can be repeated. */
    private static final Pattern BUSY_SERVER = Pattern.compile("TooManyRequests|too many requests"
            + "|cannot be fulfilled on resourcequotas|status unknown for quota|quota evaluation timed out");

    /** An older kubelet names no cause while it pauses between two pulls. The next pull shows the cause again. */
    private static final Pattern THROTTLED_PULL =
            Pattern.compile("(?i)pull QPS exceeded|too ?many ?requests|^Back-off pulling image \"[^\"]*\"$");

    /** Matches {@code pods=3}, {@code requests.cpu=1010m} and {@code limits.memory=2Gi}. */
    private static final Pattern AMOUNT = Pattern.compile("([^,=]+)=(\\d+(?:e-?\\d+)?)(?:([numkKMGTPE])(i)?)?");

    /** The prefixes of units, in steps of 1000 or 1024. The space stands for no prefix. */
    private static final String PREFIXES = "num kMGTPE";

    private BusyAnswers() {}

    /** Names the thing that a refused request has to wait for. Empty if waiting cannot help. */
    static Optional<String> awaited(String error) {
        Matcher quota = FULL_QUOTA.matcher(error);
        if (quota.find() && fits(amounts(quota.group(2)), amounts(quota.group(3))))
            return Optional.of("room in the quota %s (it needs %s of %s)"
                    .formatted(quota.group(1), quota.group(2), quota.group(3)));
        return BUSY_SERVER.matcher(error).results().findFirst().map(cause -> "the API server (" + cause.group() + ")");
    }

    /** @param message of a container that waits */
    static boolean isThrottledPull(String message) {
        return THROTTLED_PULL.matcher(message).find();
    }

    private static boolean fits(Map<String, Double> requested, Map<String, Double> limits) {
        return limits.entrySet().stream()
                .allMatch(limit -> requested.getOrDefault(limit.getKey(), 0.0) <= limit.getValue());
    }

    private static Map<String, Double> amounts(String list) {
        return AMOUNT.matcher(list).results().collect(Collectors.toMap(amount -> amount.group(1), BusyAnswers::number));
    }

    private static double number(MatchResult amount) {
        double digits = Double.parseDouble(amount.group(2));
        if (amount.group(3) == null) return digits;
        int power = PREFIXES.indexOf(amount.group(3).replace('K', 'k')) - PREFIXES.indexOf(' ');
        return digits * Math.pow(amount.group(4) == null ? 1000 : 1024, power);
    }
}
