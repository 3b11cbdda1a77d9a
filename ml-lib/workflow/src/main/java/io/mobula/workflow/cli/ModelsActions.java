package io.mobula.workflow.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.Mlflow;
import io.mobula.workflow.ModelVersion;
import io.mobula.workflow.Models;
import io.mobula.workflow.io.MetricsFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code mobula models}. */
@Command(footer = "%nExample: mobula models alias delays champion 7")
record ModelsActions(Console console) {
    private static final String NAME = "The name of the model.";

    private record Details(List<ModelVersion> versions, Map<String, List<Models.AliasMove>> aliases) {}

    private record Summary(String model, int latest, Map<String, Integer> aliases) {}

    @Command(name = "list", description = "List the models with their aliases.")
    void list(@Option(names = "--json", description = Actions.JSON) boolean json) {
        Models models = models();
        List<Summary> all = models.names().stream()
                .map(models::versions)
                .filter(versions -> !versions.isEmpty())
                .map(versions -> new Summary(
                        versions.getFirst().model(), versions.getFirst().number(), aliases(versions)))
                .toList();
        if (json) console.printJson(all);
        else if (all.isEmpty()) console.print("No model has a version yet.");
        else
            console.table(
                    List.of("MODEL", "LATEST", "ALIASES"),
                    all.stream()
                            .map(one -> List.of(one.model(), Integer.toString(one.latest()), pairs(one.aliases())))
                            .toList());
    }

    @Command(name = "show", description = "Show the versions of a model, and the history of its aliases.")
    void show(
            @Parameters(
                            paramLabel = "NAME",
                            description = "The name of the model, or NAME@ALIAS or NAME@NUMBER for one version.")
                    String reference,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        Models models = models();
        ModelVersion named = models.get(reference);
        List<ModelVersion> versions = reference.equals(named.model()) ? models.versions(reference) : List.of(named);
        var histories = new TreeMap<String, List<Models.AliasMove>>();
        aliases(versions).keySet().forEach(alias -> histories.put(alias, models.history(named.model(), alias)));
        if (json) {
            console.printJson(new Details(versions, histories));
            return;
        }
        console.table(
                List.of("VERSION", "ADDED", "RUN", "ALIASES", "DEPLOYMENTS", "METRICS"),
                versions.stream().map(ModelsActions::row).toList());
        histories.forEach((alias, moves) -> console.print(moves.stream()
                .limit(5)
                .map(move -> move.number() + " from " + time(move.time()))
                .collect(Collectors.joining(", before that ", alias + ": ", ""))));
    }

    @Command(name = "add", description = "Add the files of a folder as a version.")
    void add(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Parameters(paramLabel = "FOLDER", description = "The folder with the model's files.") String folder,
            @Parameters(
                            paramLabel = "METRIC=NUMBER",
                            index = "2..*",
                            description = "Metrics, besides those in the folder's metrics.json.")
                    @Nullable
                    List<String> pairs,
            @Option(
                            names = "--store",
                            paramLabel = "PLACE",
                            description =
                                    "The folder or s3:// URL that keeps the files. Default: that of the latest version.")
                    Optional<String> store,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        Models models = models();
        try {
            if (!Files.isDirectory(Path.of(folder)))
                throw new IllegalArgumentException(folder + " is not a folder. Put the model's files into one");
            var metrics = new TreeMap<>(MetricsFile.read(Path.of(folder)));
            for (String pair : Objects.requireNonNullElse(pairs, List.<String>of())) addMetric(metrics, pair);
            ArtifactStore place = store.isPresent() ? ArtifactStore.at(store.get()) : storeOf(models, name);
            ModelVersion added = models.add(name, FolderSnapshot.save(place, Path.of(folder)), metrics);
            console.terminal().recordChange("addModel", added.reference());
            if (json) console.printJson(added);
            else console.print("These files are " + added.reference() + ".");
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not add " + folder + ": " + failure.getMessage(), failure);
        }
    }

    @Command(name = "alias", description = "Let an alias name a version.")
    int alias(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Parameters(paramLabel = "ALIAS", description = "The alias, such as champion.") String alias,
            @Parameters(paramLabel = "VERSION", description = "A number, another alias, or latest.") String version,
            @Option(
                            names = "--from",
                            paramLabel = "NUMBER",
                            description = "Exit with 1 unless the alias has this version now; 0 if it must be new.")
                    Optional<String> from) {
        Models models = models();
        int number = models.get(name + "@" + version).number();
        if (from.isEmpty()) {
            models.setAlias(name, alias, number);
        } else {
            Optional<ModelVersion> seen =
                    from.filter(text -> !text.equals("0")).map(text -> models.get(name + "@" + text));
            if (!models.compareAndSetAlias(name, alias, seen, number)) {
                console.warn("Alias " + alias + " is not moved, because it "
                        + models.find(name + "@" + alias)
                                .map(now -> "has version " + now.number())
                                .orElse("does not exist")
                        + ".");
                return 1;
            }
        }
        console.terminal().recordChange("setModelAlias", name + "@" + alias);
        console.print(name + "@" + alias + " is version " + number + ". Deployments change at their next deploy.");
        return 0;
    }

    @Command(name = "unalias", description = "Delete an alias with its history.")
    void unalias(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Parameters(paramLabel = "ALIAS", description = "The alias.") String alias) {
        Models models = models();
        int number = models.get(name + "@" + alias).number();
        models.removeAlias(name, alias);
        console.terminal().recordChange("removeModelAlias", name + "@" + alias);
        console.print("Alias " + alias + " is deleted. It had version " + number + ".");
    }

    @Command(name = "copy", description = "Write the files of a version into a folder.")
    void copy(
            @Parameters(paramLabel = "VERSION", description = "NAME@ALIAS, NAME@NUMBER or NAME.") String reference,
            @Parameters(paramLabel = "FOLDER", description = "An empty or new folder.") String folder) {
        ModelVersion version = models().get(reference);
        try {
            console.print("Copied " + version.reference() + " to " + version.copyTo(Path.of(folder)) + ".");
        } catch (IOException failure) {
            throw new UncheckedIOException(String.valueOf(failure.getMessage()), failure);
        }
    }

    @Command(name = "publish", description = "Add a version to the model registry of an MLflow server.")
    void publish(
            @Parameters(paramLabel = "VERSION", description = "NAME@ALIAS, NAME@NUMBER or NAME.") String reference,
            @Option(names = "--mlflow", paramLabel = "URL", description = "The server. Default: MLFLOW_TRACKING_URI.")
                    Optional<String> server,
            @Option(
                            names = "--as",
                            paramLabel = "NAME",
                            description = "The name in MLflow. Default: that of the model.")
                    Optional<String> name,
            @Option(
                            names = "--alias",
                            paramLabel = "ALIAS",
                            description = "An alias in MLflow that moves to this version.")
                    Optional<String> alias) {
        Mlflow mlflow = server.map(URI::create).map(Mlflow::at).orElseGet(Mlflow::fromEnvironment);
        ModelVersion version = models().get(reference);
        try {
            String published = mlflow.publish(version, name.orElse(version.model()));
            console.terminal().recordChange("publishModel", version.reference());
            console.print(version.reference() + " is " + published + " at " + mlflow + ".");
            if (alias.isPresent()) mlflow.setAlias(published, alias.get());
        } catch (IOException failure) {
            throw new UncheckedIOException(String.valueOf(failure.getMessage()), failure);
        }
    }

    private static ArtifactStore storeOf(Models models, String name) throws IOException {
        return models.find(name + "@latest")
                .orElseThrow(() -> new IllegalArgumentException(
                        "The first version needs --store, with the folder or s3:// URL that keeps the files of models"))
                .files()
                .store();
    }

    private static void addMetric(Map<String, Double> metrics, String pair) {
        int equals = pair.lastIndexOf('=');
        try {
            metrics.put(pair.substring(0, equals), new BigDecimal(pair.substring(equals + 1)).doubleValue());
        } catch (IndexOutOfBoundsException | NumberFormatException wrong) {
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(pair) + "' is not of the form METRIC=NUMBER", wrong);
        }
    }

    private static List<String> row(ModelVersion version) {
        return List.of(
                version.number() + version.blockedBy().map(_ -> " (blocked)").orElse(""),
                time(version.asset().recorded()),
                version.run().orElse("-"),
                String.join(" ", version.aliases()),
                String.join(" ", version.deployments()),
                pairs(version.metrics()));
    }

    private static Map<String, Integer> aliases(List<ModelVersion> versions) {
        var aliases = new TreeMap<String, Integer>();
        versions.forEach(version -> version.aliases().forEach(alias -> aliases.put(alias, version.number())));
        return aliases;
    }

    private static String pairs(Map<String, ?> values) {
        return values.entrySet().stream()
                .map(one -> one.getKey() + "=" + one.getValue())
                .collect(Collectors.joining(" "));
    }

    private static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private Models models() {
        return Models.on(console.connect("models"));
    }
}
