package io.mobula.controlapi.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.text.Console;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.controlapi.access.Caller;
import io.mobula.controlapi.access.TokenStore;
import io.mobula.credential.Grants;
import io.mobula.node.NodeDaemon;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** The node {@code one} in this JVM, with the projects {@code sales} and {@code ads}. */
final class TwoTeams implements AutoCloseable {
    static final String TOKEN = "fedcba9876543210".repeat(4);

    /** @param output standard output and standard error */
    record Result(int exitCode, String output) {
        @CanIgnoreReturnValue
        String ok() {
            assertEquals(0, exitCode, output);
            return output;
        }

        boolean isDenied() {
            return exitCode != 0 && output.contains("ACCESS_DENIED");
        }
    }

    final NodeDaemon node;
    final Mobula admin;
    private final Path folder;
    private final Optional<ReadableClassPath> forAccounts;

    TwoTeams(Path folder, String... more) throws IOException {
        this(folder, NodeDaemon::start, more);
    }

    TwoTeams(Path folder, Function<MobulaConfig, NodeDaemon> starter, String... more) throws IOException {
        this.folder = folder;
        boolean hasAccounts = Stream.of(more).anyMatch(setting -> setting.startsWith("executor.accounts."));
        forAccounts = hasAccounts ? Optional.of(new ReadableClassPath()) : Optional.empty();
        Path token = Files.writeString(Files.createTempFile(folder, "token", ""), TOKEN); // has mode 0600
        var settings = new ArrayList<>(List.of(
                "cluster.id=" + UUID.randomUUID(),
                "cluster.token-file=" + token,
                "node.name=one",
                "node.host=127.0.0.1",
                "node.port=0",
                "node.cpus=4",
                "node.data-dir=" + folder.resolve("one"),
                "api.port=off",
                "executor.spares=0",
                "executor.memory-floor=0",
                "store.memory=64 MiB"));
        settings.addAll(List.of(more));
        node = starter.apply(MobulaConfig.load(ConfigSources.none().withOverrides(settings)));
        admin = Mobula.connect(as(TOKEN));
        for (String project : List.of("sales", "ads"))
            RunStorage.of(admin).projects().create(Project.named(new ProjectName(project)));
    }

    ConnectOptions as(String token) {
        return ConnectOptions.to(node.address()).withToken(token).withDirectory(folder);
    }

    TokenStore tokens() {
        return new TokenStore(RunStorage.of(admin)::wholeJournal, InstantSource.system());
    }

    String token(String name, String roles) throws Exception {
        return tokens().create(name, Grants.parse(roles), Optional.empty(), Caller.CLUSTER);
    }

    Mobula view(String project) {
        return RunStorage.of(admin).viewOf(new ProjectName(project));
    }

    /** Runs a command from a folder that has only this token. */
    Result run(String token, String command) throws IOException {
        Path home = Files.createTempDirectory(folder, "home");
        Files.writeString(home.resolve("token"), token);
        return run(command + " --address " + node.address() + " --dir " + home);
    }

    static Result run(String command) {
        var text = new StringWriter();
        int exitCode = Main.run(
                Services.installed(), Console.plain(text, text), command.strip().split(" +", -1));
        return new Result(exitCode, text.toString());
    }

    @Override
    public void close() {
        admin.close();
        node.close();
        forAccounts.ifPresent(ReadableClassPath::close);
    }
}
