package io.mobula.workflow.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.run.log.ShortText;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetCheck;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.AssetPartitions;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.Assets;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.PartitionStatus;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.Refreshes;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.catalog.FolderScan;
import io.mobula.workflow.spi.TableProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The actions of {@code mobula assets}.
 *
 * @param unknown makes the exception for an asset without a version
 */
@Command(footer = "%nExample: mobula assets record raw.orders rows=1200 --version 2026-03-01")
public record AssetsActions(Console console, Function<String, WorkflowException> unknown) implements FolderActions {
    private static final Pattern AGE = Pattern.compile("(\\d{1,9})([smhd])");
    private static final String NAME = "The name of the asset.";
    private static final String PARTITION = "The partition, if the asset has partitions.";

    private record Details(AssetStatus asset, List<AssetVersion> versions) {}

    private record PartitionDetails(AssetStatus asset, PartitionStatus partition, List<AssetVersion> versions) {}

    @Command(name = "list", description = "List the assets, and say why they are stale.")
    int list(
            @Option(
                            names = "--stale",
                            description = "List only those that are not fresh, and exit with 1 if there are any.")
                    boolean onlyStale,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        List<AssetStatus> shown = assets().list().stream()
                .filter(asset -> !onlyStale || asset.state() != AssetStatus.State.FRESH)
                .toList();
        if (json) console.printJson(shown);
        else if (shown.isEmpty()) console.print(onlyStale ? "No asset is stale." : "No asset has a version yet.");
        else new AssetTables(console, Instant.now()).list(shown);
        return onlyStale && !shown.isEmpty() ? 1 : 0;
    }

    @Command(name = "show", description = "Show the versions, producers, inputs, checks and first rows of an asset.")
    void show(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(names = "--all", description = "Show all versions.") boolean all,
            @Option(
                            names = "--partition",
                            paramLabel = "KEY",
                            description = "The partition. Default: the one made last.")
                    Optional<String> key,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        Assets assets = assets();
        AssetStatus asset = assets.find(name).orElseThrow(() -> unknown.apply(name));
        var tables = new AssetTables(console, Instant.now());
        int maxVersions = all ? Integer.MAX_VALUE : AssetTables.MOST_VERSIONS;
        if (assets.partitioned().contains(name)) {
            AssetPartitions partitions = assets.partitions(name).orElseThrow(() -> unknown.apply(name));
            PartitionStatus one = choose(partitions, key);
            List<AssetVersion> versions = assets.versions(name, one.key());
            if (json) console.printJson(new PartitionDetails(asset, one, versions));
            else {
                tables.state(asset, partitions, one);
                tables.versions(one.latest().orElseThrow(), asset.maxAge(), versions, maxVersions);
                assets.preview(name, one.key()).ifPresent(tables::firstRows);
            }
        } else if (key.isPresent())
            throw new IllegalArgumentException(
                    "Asset " + name + " has versions only as a whole. Leave out --partition");
        else if (json) console.printJson(new Details(asset, assets.versions(name)));
        else {
            tables.state(asset);
            tables.versions(asset.latest(), asset.maxAge(), assets.versions(name), maxVersions);
            assets.preview(name).ifPresent(tables::firstRows);
        }
    }

    /** The partition with this key, or else the one that was made last. It has a version. */
    private static PartitionStatus choose(AssetPartitions asset, Optional<String> key) {
        return asset.partitions().reversed().stream()
                .filter(one ->
                        one.latest().isPresent() && key.map(one.key()::equals).orElse(true))
                .max(Comparator.comparing(one -> one.latest().orElseThrow().recorded()))
                .orElseThrow(() -> new IllegalArgumentException(PrintableText.of(
                        "Asset %s has no version of partition '%s'. `mobula assets partitions %1$s` lists its partitions"
                                .formatted(asset.asset(), key.orElse("")))));
    }

    @Command(name = "record", description = "Record a version of data from outside.")
    void record(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Parameters(paramLabel = "KEY=VALUE", index = "1..*", description = "Metadata of the version.") @Nullable
                    List<String> pairs,
            @Option(
                            names = "--version",
                            paramLabel = "VERSION",
                            description = "The name of the version. Default: a new one.")
                    Optional<String> version,
            @Option(
                            names = "--max-age",
                            paramLabel = "TIME",
                            description = "The age at which it is stale, such as 30m, 12h or 7d.")
                    Optional<String> maxAge,
            @Option(names = "--partition", paramLabel = "KEY", description = PARTITION) Optional<String> partition) {
        Asset named = Asset.named(name);
        Asset asset = maxAge.map(text -> named.maxAge(time("--max-age", text))).orElse(named);
        var metadata = new LinkedHashMap<String, String>();
        for (String pair : Objects.requireNonNullElse(pairs, List.<String>of())) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2)
                throw new IllegalArgumentException(
                        "'" + PrintableText.of(pair) + "' is not of the form KEY=VALUE. Give a version with --version");
            metadata.put(parts[0], parts[1]);
        }
        Consumer<AssetOutput> details = output -> {
            version.ifPresent(output::version);
            metadata.forEach(output::metadata);
        };
        AssetVersion made = partition.isPresent()
                ? assets().record(asset, partition.get(), details)
                : assets().record(asset, details);
        console.terminal().recordChange("recordAsset", asset.name());
        console.print("Asset " + asset.name()
                + partition.map(key -> "[" + key + "]").orElse("") + " has version " + made.version() + ".");
    }

    @Command(name = "scan", description = "Write a catalog for the files of a folder.")
    int scan(
            @Parameters(paramLabel = "FOLDER", description = "A folder or an s3:// address.") String folder,
            @Option(names = "--output", paramLabel = "FILE", description = "A new file. Default: standard output.")
                    Optional<Path> output) {
        if (output.filter(Files::exists).isPresent())
            throw new IllegalArgumentException(PrintableText.of(output.get() + " exists. Give a new file"));
        var scan = new FolderScan(folder, TableProvider.find(), path -> console.warn("Reading " + path));
        try {
            String text = scan.write(output);
            if (output.isPresent()) Files.writeString(output.get(), text, StandardOpenOption.CREATE_NEW);
            else console.terminal().out().print(text);
        } catch (IOException failure) {
            throw new IllegalArgumentException(PrintableText.of("Could not write the catalog: " + failure), failure);
        }
        output.ifPresent(file -> console.warn("Wrote %d %s to %s. A workflow file uses it with the key \"catalog\"."
                .formatted(scan.entries(), scan.entries() == 1 ? "entry" : "entries", file)));
        if (scan.undecided() > 0)
            console.warn("Entries that need an option, and are marked with DECIDE: " + scan.undecided());
        return scan.undecided() > 0 ? 1 : 0;
    }

    @Command(name = "observe", description = "Record which sources and outputs have changed on disk.")
    void observe() {
        List<String> changed = assets().observe();
        changed.forEach(name -> console.terminal().recordChange("recordAsset", name));
        console.print(changed.isEmpty() ? "No files have changed." : "Changed: " + String.join(", ", changed));
    }

    @Command(name = "check", description = "Record a check of the latest version.")
    void check(
            @Parameters(paramLabel = "NAME", description = NAME) String asset,
            @Parameters(paramLabel = "CHECK", description = "The name of the check.") String name,
            @Parameters(paramLabel = "RESULT", description = "passed or failed.") String verdict,
            @Option(names = "--warn", description = "A failure only warns, and does not block the asset.")
                    boolean warns,
            @Option(names = "--message", paramLabel = "TEXT", description = "A text about the result.")
                    Optional<String> message,
            @Option(names = "--partition", paramLabel = "KEY", description = PARTITION) Optional<String> partition) {
        if (!Set.of("passed", "failed").contains(verdict))
            throw new IllegalArgumentException(
                    "The result of a check is passed or failed, not '" + PrintableText.of(verdict) + "'");
        var check = new AssetCheck(
                name, warns ? CheckLevel.WARN : CheckLevel.BLOCK, verdict.equals("passed"), message.orElse(""));
        Assets assets = assets();
        if (partition.isPresent()) assets.check(asset, partition.get(), check);
        else assets.check(asset, check);
        console.terminal().recordChange("checkAsset", asset);
        assets.find(asset).ifPresent(status -> console.print("The check is recorded. " + AssetTables.headline(status)));
    }

    @Command(name = "partitions", description = "Show which partitions are fresh, stale or missing.")
    void partitions(
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(names = "--all", description = "Give each partition a line.") boolean all,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        AssetPartitions asset = assets().partitions(name)
                .orElseThrow(() -> new IllegalArgumentException("Asset '" + PrintableText.of(name)
                        + "' has no known partitions. Those of an output are known once its workflow is registered, and"
                        + " those of a source once a step has read them"));
        if (json) console.printJson(asset);
        else new RefreshReports(console).partitions(asset, all);
    }

    @Command(name = "add-partitions", description = "Add names to a set of partitions.")
    void addPartitions(
            @Parameters(paramLabel = "SET", description = "The name of the set.") String set,
            @Parameters(paramLabel = "KEY", index = "1..*", arity = "1..*", description = "The names to add.")
                    List<String> keys) {
        assets().addPartitions(set, keys);
        console.terminal().recordChange("addPartitions", set);
        console.print("The names are in set " + set + ".");
    }

    @Command(name = "refresh", description = "Make what is missing or stale of an asset and its inputs.")
    int refresh(
            @Parameters(paramLabel = "NAME", description = "An asset, or a registered workflow for all its assets.")
                    String name,
            @Option(names = "--from", paramLabel = "DATE", description = "The first day.") Optional<String> from,
            @Option(names = "--to", paramLabel = "DATE", description = "The last day.") Optional<String> to,
            @Option(names = "--partition", paramLabel = "KEY", description = "Only this partition.") @Nullable
                    List<String> keys,
            @Option(names = "--concurrency", paramLabel = "N", description = "Runs at once. Default: 8.")
                    Optional<Integer> concurrency,
            @Option(
                            names = "--input",
                            paramLabel = "JSON",
                            description = "The input of the asset's workflow. Default: that of its schedule.")
                    Optional<String> input,
            @Option(names = "--force", description = "Make it even if it is fresh.") boolean isForced) {
        var options = new RefreshOptions(from, to, keys, concurrency, input);
        Refresh refresh = isForced ? options.refresh(name).force() : options.refresh(name);
        return RefreshOptions.run(console, console.connect("assets"), refresh);
    }

    @Command(name = "accept", description = "Mark a stale asset as fresh, without making it again.")
    void accept(
            @Parameters(paramLabel = "NAME", description = "An asset, or a registered workflow for all its assets.")
                    String name,
            @Option(names = "--from", paramLabel = "DATE", description = "The first day.") Optional<String> from,
            @Option(names = "--to", paramLabel = "DATE", description = "The last day.") Optional<String> to,
            @Option(names = "--partition", paramLabel = "KEY", description = "Only this partition.") @Nullable
                    List<String> keys) {
        var options = new RefreshOptions(from, to, keys, Optional.empty(), Optional.empty());
        Mobula mobula = console.connect("assets");
        List<String> accepted = Refreshes.on(mobula).accept(options.refresh(name));
        if (!accepted.isEmpty()) console.terminal().recordChange("acceptAsset", name);
        console.print(
                accepted.isEmpty()
                        ? "Nothing was accepted. An edit of code counts only after `mobula apply`."
                        : "Accepted: " + ShortText.firstOf(accepted, 10) + ".");
        Assets.on(mobula).find(name).ifPresent(new AssetTables(console, Instant.now())::state);
    }

    @Command(name = "refreshes", description = "List the refreshes, or show or cancel one.")
    void refreshes(
            @Parameters(paramLabel = "ID", arity = "0..1", description = "The id of a refresh.") Optional<String> id,
            @Option(names = "--cancel", description = "Start no more of its runs.") boolean cancels) {
        if (cancels && id.isEmpty()) throw new IllegalArgumentException("--cancel needs the id of a refresh");
        Refreshes refreshes = Refreshes.on(console.connect("assets"));
        if (cancels) {
            refreshes.cancel(id.orElseThrow());
            console.terminal().recordChange("cancelRefresh", id.orElseThrow());
        }
        var reports = new RefreshReports(console);
        if (id.isPresent()) reports.show(refreshes.status(id.get()));
        else reports.list(refreshes.list());
    }

    @Command(name = "forget", description = "Delete the records of an asset, but not its data.")
    void forget(@Parameters(paramLabel = "NAME", description = NAME) String name) {
        if (!assets().forget(name)) throw unknown.apply(name);
        console.terminal().recordChange("forgetAsset", name);
        console.print("The records of asset " + name + " are deleted.");
    }

    private Assets assets() {
        return Assets.on(console.connect("assets"));
    }

    static Duration time(String option, String text) {
        Matcher parts = AGE.matcher(text);
        if (!parts.matches())
            throw new IllegalArgumentException(
                    option + " needs a time such as 90s, 30m, 12h or 7d, not '" + PrintableText.of(text) + "'");
        return Duration.parse((parts.group(2).equals("d") ? "P" : "PT") + text);
    }
}
