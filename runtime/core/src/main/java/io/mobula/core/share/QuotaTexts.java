package io.mobula.core.share;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;

/** The reasons that users get when work waits or fails for a project's quota. Each ends with its remedy. */
public final class QuotaTexts {
    private static final String START = Projects.QUOTA_REASON;

    private QuotaTexts() {}

    public static String inUse(ProjectName project, Compute quota) {
        return START
                + "%s, %s, leaves no room for more. Wait for the project's other work, or raise the quota with `mobula project set %1$s`"
                        .formatted(project, quota);
    }

    public static String tooSmall(ProjectName project, Compute quota) {
        return START
                + "%s is only %s. Ask for less, or raise the quota with `mobula project set %1$s`"
                        .formatted(project, quota);
    }
}
