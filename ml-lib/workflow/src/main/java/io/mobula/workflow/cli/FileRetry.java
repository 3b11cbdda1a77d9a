package io.mobula.workflow.cli;

import io.mobula.run.cli.Console;
import io.mobula.workflow.IfChanged;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;

/** The arguments of {@code mobula runs retry RUN --file FILE}. */
public record FileRetry(
        String run,
        Path file,
        Optional<String> environment,
        Optional<String> from,
        Optional<String> kept,
        Optional<IfChanged> ifChanged,
        boolean unlessEnded,
        boolean detaches,
        boolean showsSecrets) {

    /** A service of the module of workflow files, which depends on this one. */
    public interface Runner {
        /** Returns the exit code. The terminal must not have a session yet, because that needs the file's jars. */
        int run(Console console, FileRetry retry);
    }

    int execute(Console console) {
        return ServiceLoader.load(Runner.class, Runner.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--file needs the jar mobula-workflow-files"))
                .run(console, this);
    }
}
