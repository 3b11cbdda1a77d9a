package io.mobula.run;

import io.mobula.run.log.RunSummary;
import java.util.regex.Pattern;

/** The workflow names and keys of the runs of rollouts. */
public final class RolloutNames {
    private static final String PREFIX = "rollout.";
    private static final Pattern KEY = Pattern.compile("v\\d+-\\p{XDigit}{8}");
    private static final int MAX_WORKFLOW_NAME_CHARS = 100;

    private RolloutNames() {}

    /** The name of a deployment may be longer than that of a workflow. The input of the run has the whole name. */
    public static String workflow(String deployment) {
        return workflow(PREFIX, deployment);
    }

    /** The same for another workflow of a deployment. */
    public static String workflow(String prefix, String deployment) {
        String name = prefix + deployment;
        if (name.length() <= MAX_WORKFLOW_NAME_CHARS) return name;
        String hash = "-%08x".formatted(deployment.hashCode());
        return name.substring(0, MAX_WORKFLOW_NAME_CHARS - hash.length()) + hash;
    }

    /**
     * A deployment that is removed counts from 1 again, so the ordinal alone is not unique.
     *
     * @param starter the name of the actor that starts the version's replicas. Its id would repeat in each embedded session
     */
    public static String key(long ordinal, String starter) {
        return "v%d-%08x".formatted(ordinal, starter.hashCode());
    }

    /** Checks the key too, because a user's workflow may have the same prefix. */
    public static boolean isRollout(RunSummary.Identity run) {
        return run.workflow().startsWith(PREFIX) && KEY.matcher(run.key()).matches();
    }
}
