package io.mobula.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.trigger.files.SeaweedServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two node processes that have the keys of {@link SeaweedServer} in their environment, and no other AWS settings. */
record ClusterWithKeys(Process supervisor, Path folder) implements AutoCloseable {
    private static final String NO_METADATA = "AWS_EC2_METADATA_DISABLED";

    static ClusterWithKeys start(Path folder) throws IOException {
        return start(folder, Map.of());
    }

    static ClusterWithKeys start(Path folder, Map<String, String> moreVariables) throws IOException {
        var words = new ArrayList<>(List.of("cluster", "up"));
        words.addAll(List.of("--foreground", "--until-stdin-ends", "--nodes", "2", "--cpus", "1"));
        words.addAll(List.of("--dir", folder.toString(), "--set", "node.flags=[\"-XX:TieredStopAtLevel=1\"]"));
        ProcessBuilder builder = command(folder, ".*(ml-lib|awssdk|duckdb|arrow).*", words);
        builder.environment().put("AWS_ACCESS_KEY_ID", SeaweedServer.ACCESS_KEY);
        builder.environment().put("AWS_SECRET_ACCESS_KEY", SeaweedServer.SECRET_KEY);
        builder.environment().putAll(moreVariables);
        return new ClusterWithKeys(builder.start(), folder);
    }

    /** The {@code mobula} command without AWS settings, and without the entries of the class path that match. */
    static ProcessBuilder command(Path folder, String leftOut, List<String> arguments) {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(leftOut))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var words = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, "io.mobula.cli.Main"));
        words.addAll(arguments);
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(name -> name.startsWith("AWS_"));
        variables.put(NO_METADATA, "true");
        variables.put("AWS_CONFIG_FILE", folder.resolve("none").toString());
        variables.put("AWS_SHARED_CREDENTIALS_FILE", folder.resolve("none").toString());
        return builder;
    }

    /** Waits for the nodes, and checks that their tasks have the variables. */
    Mobula connect() {
        var output = new StringBuilder();
        String address = supervisor
                .inputReader()
                .lines()
                .peek(line -> output.append(line).append('\n'))
                .filter(line -> line.contains("MOBULA_ADDRESS="))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The cluster did not start:\n" + output))
                .replaceFirst(".*=", "");
        Mobula mobula = Mobula.connect(ConnectOptions.to(address).withDirectory(folder));
        assertEquals("true", mobula.submit(() -> System.getenv(NO_METADATA)).get());
        return mobula;
    }

    @Override
    public void close() throws IOException {
        supervisor.getOutputStream().close();
        supervisor.onExit().join();
    }
}
