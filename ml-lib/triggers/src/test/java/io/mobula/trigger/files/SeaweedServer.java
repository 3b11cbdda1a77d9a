package io.mobula.trigger.files;

import io.mobula.call.TestPorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A SeaweedFS process that serves S3 on the loopback address. */
public record SeaweedServer(Process process, URI endpoint, Path log) {
    public static final String ACCESS_KEY = "test-access-key";
    public static final String SECRET_KEY = "test-secret-key";

    private static final String HOST = "127.0.0.1";

    /** The program that the property {@code tests.weed} names, or else {@code weed} on the path. */
    public static Optional<Path> program() {
        return Optional.ofNullable(System.getProperty("tests.weed"))
                .map(Path::of)
                .or(() -> Arrays.stream(Objects.requireNonNullElse(System.getenv("PATH"), "")
                                .split(File.pathSeparator, -1))
                        .map(folder -> Path.of(folder, "weed").toAbsolutePath())
                        .filter(Files::isExecutable)
                        .findFirst());
    }

    /** Returns before the server answers. */
    public static SeaweedServer start(Path program, Path folder) throws IOException {
        Path users = Files.writeString(folder.resolve("users.json"), """
                {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """.formatted(ACCESS_KEY, SECRET_KEY));
        var words =
                new ArrayList<>(List.of(program.toString(), "server", "-s3", "-s3.config=" + users, "-dir=" + folder));
        words.addAll(List.of("-ip=" + HOST, "-ip.bind=" + HOST, "-s3.ip.bind=" + HOST, "-s3.port.iceberg=0"));
        words.addAll(List.of("-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=1024"));
        words.addAll(List.of("-volume.max=20", "-volume.minFreeSpace=0"));
        words.addAll(List.of("-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock"));
        int port = TestPorts.free();
        words.addAll(List.of("-s3.port=" + port, "-s3.port.grpc=" + TestPorts.free()));
        for (String part : List.of("master", "volume", "filer"))
            for (String kind : List.of("port", "port.grpc"))
                words.add("-" + part + "." + kind + "=" + TestPorts.free());
        Path log = folder.resolve("log");
        var builder = new ProcessBuilder(words).directory(folder.toFile());
        builder.environment().clear();
        builder.environment().put("HOME", folder.toString());
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        return new SeaweedServer(process, URI.create("http://" + HOST + ":" + port), log);
    }

    public void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
