package io.mobula.serve.cli;

import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeStatus;
import io.mobula.serve.monitor.RolloutDetails;
import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.serve.monitor.VersionLabel;
import io.mobula.serve.openai.TokenFigures;
import io.mobula.yaml.Mistake;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code mobula serve}. */
@Command(footer = "%nExample: mobula serve deploy serve.yaml")
public record ServeActions(Console console, ServeAccess access) {
    private static final String NAME = "The name of the deployment.";
    private static final String FILE = "A YAML file with deployments.";
    private static final int WRONG_FILE = 2;

    /** The output of {@code status --json}. */
    private record Report(
            List<URI> listeners,
            List<ServeStatus.DeploymentStatus> deployments,
            Map<String, RolloutDetails> rollouts,
            Map<String, Map<Long, String>> models,
            Map<String, Map<Long, VersionLabel>> versions,
            Map<String, TokenFigures> tokens) {}

    /** The names of a change: in the audit log, and in the message after it. */
    private record Verb(String operation, String done) {
        static final Verb PROMOTE = new Verb("promoteDeployment", "Promoted");
        static final Verb ROLL_BACK = new Verb("rollBackDeployment", "Rolled back");
        static final Verb REMOVE = new Verb("removeDeployment", "Removed");
    }

    @Command(name = "status", description = "Show the listeners, the deployments, their replicas and their traffic.")
    void status(@Option(names = "--json", description = Actions.JSON) boolean json) {
        Optional<ServeStatus> status = Serve.status(mobula());
        Map<String, TokenFigures> tokens = monitor().tokenFigures();
        if (json) {
            List<ServeStatus.DeploymentStatus> deployments =
                    status.map(ServeStatus::deployments).orElse(List.of());
            var rollouts = new TreeMap<String, RolloutDetails>();
            for (ServeStatus.DeploymentStatus deployment : deployments)
                access.rollout(deployment.name()).ifPresent(details -> rollouts.put(deployment.name(), details));
            var models = new TreeMap<String, Map<Long, String>>();
            deployments.forEach(deployment -> models.put(deployment.name(), access.models(deployment.name())));
            models.values().removeIf(Map::isEmpty);
            var versions = new TreeMap<String, Map<Long, VersionLabel>>();
            deployments.forEach(
                    deployment -> versions.put(deployment.name(), monitor().labels(deployment.name())));
            console.printJson(new Report(access.listeners(), deployments, rollouts, models, versions, tokens));
            return;
        }
        List<Cluster.Node> nodes = mobula().cluster().nodes();
        for (URI uri : access.listeners()) console.print("Listener " + uri + access.remark(uri, nodes));
        Function<String, List<String>> remarks = name -> Stream.of(
                        Stream.ofNullable(tokens.get(name)).map(TokenFigures::line),
                        versionLines(name),
                        access.rollout(name).map(RolloutText::lines).orElse(List.of()).stream())
                .flatMap(lines -> lines)
                .toList();
        console.terminal()
                .out()
                .print(status.map(there -> access.text(there, remarks)).orElse("Nothing is served in this project.\n"));
    }

    /** Of a version without a label, only its registered model is known. */
    private Stream<String> versionLines(String name) {
        var lines = new TreeMap<Long, String>();
        access.models(name)
                .forEach((version, model) -> lines.put(version, "version " + version + " has model " + model));
        monitor().labels(name).forEach((version, label) -> {
            if (label.model().isPresent() || !lines.containsKey(version))
                lines.put(version, RolloutText.line(version, label));
        });
        return lines.values().stream();
    }

    private ServeMonitor monitor() {
        return new ServeMonitor(mobula().withNamespace(Serve.NAMESPACE));
    }

    @Command(name = "deploy", description = "Deploy the entries of a file.")
    int deploy(
            @Parameters(paramLabel = "FILE", description = FILE) String path,
            @Parameters(paramLabel = "NAME", index = "1..*", description = "The entries to deploy. Default: all.")
                    @Nullable
                    List<String> names) {
        return withFile(path, file -> file.deploy().accept(chosen(path, file, names)));
    }

    @Command(name = "run", description = "Serve the entries of a file until Ctrl-C. Needs no cluster.")
    int run(
            @Parameters(paramLabel = "FILE", description = FILE) String path,
            @Parameters(paramLabel = "NAME", index = "1..*", description = "The entries to serve. Default: all.")
                    @Nullable
                    List<String> names) {
        return withFile(path, file -> file.run().accept(chosen(path, file, names)));
    }

    private static List<String> chosen(String path, ServeAccess.OpenFile file, @Nullable List<String> names) {
        if (names != null && !file.names().containsAll(names))
            throw new IllegalArgumentException(path + " has only the deployments " + String.join(", ", file.names()));
        return Objects.requireNonNullElse(names, file.names());
    }

    @Command(name = "check", description = "Check a file. Needs no cluster.")
    int check(@Parameters(paramLabel = "FILE", description = FILE) String path) {
        return withFile(
                path, file -> console.print(path + " is valid. Deployments: " + String.join(", ", file.names()) + "."));
    }

    @Command(name = "promote", description = "Let a canary or a shadow replace the version that serves.")
    int promote(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(
                            names = "--percent",
                            paramLabel = "N",
                            description = "Let it answer only N percent of the requests.")
                    Optional<String> percent) {
        if (percent.isEmpty()) return change(name, Serve::promote, Verb.PROMOTE);
        if (!percent.get().matches("100|[1-9][0-9]?"))
            throw new IllegalArgumentException(
                    "--percent is " + percent.get() + ": it must be a whole number from 1 to 100");
        int share = Integer.parseInt(percent.get());
        var verb = new Verb(Verb.PROMOTE.operation, "Gave " + share + " % of the requests to the new version of");
        return change(name, (serve, _) -> serve.promote(name, share), verb);
    }

    @Command(name = "rollback", description = "End a canary or a shadow, or else return to the previous version.")
    int rollback(@Parameters(paramLabel = "NAME", description = NAME) String name) {
        return change(name, Serve::rollback, Verb.ROLL_BACK);
    }

    @Command(
            name = "remove",
            description = "Remove a deployment after its open requests. The listeners end with the last one.")
    int remove(@Parameters(paramLabel = "NAME", description = NAME) String name) {
        return change(name, Serve::remove, Verb.REMOVE);
    }

    private int withFile(String path, Consumer<ServeAccess.OpenFile> action) {
        try {
            ServeAccess.OpenFile file = access.open(Path.of(path));
            try (var _ = file.classes()) {
                action.accept(file);
            }
            return 0;
        } catch (Mistake mistake) {
            console.terminal().err().println(mistake.getMessage());
            mistake.addTo(console.terminal().outcome());
        } catch (IOException unreadable) {
            console.warn(path + " cannot be read: " + unreadable.getMessage());
        }
        return WRONG_FILE;
    }

    private int change(String name, BiConsumer<Serve, String> change, Verb verb) {
        List<String> names = Serve.status(mobula()).stream()
                .flatMap(status -> status.deployments().stream())
                .map(ServeStatus.DeploymentStatus::name)
                .toList();
        if (!names.contains(name)) {
            console.warn("No deployment on this cluster has the name " + name + ". "
                    + (names.isEmpty()
                            ? "The cluster has no deployments."
                            : "Deployments: " + String.join(", ", names) + "."));
            return 1;
        }
        try (Serve serve = Serve.on(mobula())) {
            change.accept(serve, name);
        }
        console.terminal().recordChange(verb.operation, name);
        console.print(verb.done + " " + name + ".");
        return 0;
    }

    private Mobula mobula() {
        return console.terminal().mobula();
    }
}
