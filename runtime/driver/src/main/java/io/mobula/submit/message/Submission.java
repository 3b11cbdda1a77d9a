package io.mobula.submit.message;

import io.mobula.api.spi.ProjectName;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A program to run on a node.
 *
 * @param name the job's name for messages and listings
 * @param code its class path, in order, which the node's own class path follows; for a shell command, at most one zip file with its working directory
 * @param newest the newest class file in it; a node with an older Java refuses the job
 * @param heapBytes the driver's heap; empty for the node's default
 * @param project set by the node, from the connection's project
 */
public record Submission(
        String name, Start program, Manifest code, ClassVersion newest, OptionalLong heapBytes, ProjectName project) {
    public Submission(String name, Start program, Manifest code, ClassVersion newest, OptionalLong heapBytes) {
        this(name, program, code, newest, heapBytes, ProjectName.DEFAULT);
    }

    public Submission in(ProjectName chosen) {
        return new Submission(name, program, code, newest, heapBytes, chosen);
    }

    /** The kind of process that the node starts. */
    public sealed interface Start {
        Map<String, String> environment();
    }

    /**
     * A command for {@code /bin/sh}.
     *
     * @param submissionId an id that no other job of the node may have
     */
    public record Shell(
            String command,
            Map<String, String> environment,
            Optional<String> submissionId,
            Map<String, String> metadata)
            implements Start {
        public Shell {
            environment = Map.copyOf(environment);
            metadata = Map.copyOf(metadata);
        }
    }

    /** The main class with its arguments and environment. */
    public record Program(String mainClass, List<String> arguments, Map<String, String> environment) implements Start {
        public Program {
            arguments = List.copyOf(arguments);
            environment = Map.copyOf(environment);
        }
    }
}
