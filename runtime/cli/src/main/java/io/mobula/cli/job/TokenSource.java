package io.mobula.cli.job;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import java.util.List;

/** Finds the holders of roles in a project, for {@code mobula project remove}. */
public interface TokenSource {
    /** The sorted names of the unexpired tokens whose roles name the project. */
    List<String> tokensOf(RunStorage storage, ProjectName project);

    /** Whether the setting {@code login.roles} of the control nodes names the project. */
    boolean isInLoginRoles(RunStorage storage, ProjectName project);
}
