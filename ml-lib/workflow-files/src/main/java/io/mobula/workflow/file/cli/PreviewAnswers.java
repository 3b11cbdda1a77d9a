package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.cli.Console;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.Refreshes;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.cli.GivenOptions;
import io.mobula.workflow.cli.RefreshOptions;
import io.mobula.workflow.cli.RefreshReports;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.LoadedFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Prints the answers of {@code mobula preview}, with the code of the commands that would do the work. Each answer returns the exit code.
 *
 * @param start the arguments, read as those of a new run
 * @param refresh the arguments, read as those of a refresh
 */
record PreviewAnswers(
        Console console,
        GivenOptions given,
        RunRequest start,
        RefreshOptions refresh,
        boolean isForced,
        boolean isNewRun) {
    private static final String NEW_RUN_DIFFERS =
            "A new run also runs the steps whose assets are fresh. Add --new-run to ask about that.";

    int ofRun(String id) {
        given.allowOnly("A retry of run " + id, "--from", "--keep", "--if-changed", "--latest", "--file", "--env");
        if (start.input().isPresent()) throw new IllegalArgumentException("A run keeps its input. Leave out the JSON");
        return dryRun(isNewRun ? List.of("retry", id, "--new-run") : List.of("retry", id));
    }

    int ofAsset(String name) {
        if (isNewRun)
            throw new IllegalArgumentException(
                    PrintableText.of("--new-run needs a workflow, and " + name + " is an asset"));
        given.allowOnly("A refresh of asset " + name, "--from", "--to", "--partition", "--force");
        Optional.ofNullable(recipes().byAsset().get(name)).ifPresent(producer -> checkInput(producer.workflow()));
        print("A refresh of asset " + name, Refreshes.on(mobula()).explain(refreshOf(name)));
        printUnseen(List.of(name));
        return 0;
    }

    int ofWorkflow(String name) {
        RecipeStore recipes = recipes();
        // If an asset has this name too, a refresh always means the asset.
        if (isNewRun || recipes.of(name).isEmpty() || recipes.byAsset().containsKey(name)) {
            given.allowOnly(
                    "A new run of workflow " + name, "--key", "--from", "--up-to", "--only", "--missing-assets");
            return dryRun(List.of("start", name, start.input().orElse("null")));
        }
        given.allowOnly(asRefresh(name), "--from", "--to", "--partition", "--force");
        checkInput(name);
        print("A refresh of workflow " + name, Refreshes.on(mobula()).explain(refreshOf(name)));
        printUnseen(recipes.of(name).stream().map(AssetRecipe::asset).toList());
        console.warn(NEW_RUN_DIFFERS);
        return 0;
    }

    int ofFile(LoadedFile file, Optional<String> environment) {
        var run = new FileRun(console, file, environment, start, new ResultPrinter(console.terminal(), false), false);
        if (isNewRun || file.workflow().assets().isEmpty()) {
            given.allowOnly(
                    "A new run of " + file.path(),
                    "--env",
                    "--key",
                    "--scheduled-for",
                    "--from",
                    "--up-to",
                    "--only",
                    "--missing-assets");
            return console.printDryRun(Optional.empty(), run::execute);
        }
        given.allowOnly(asRefresh(file.name()), "--env", "--from", "--to", "--partition", "--force");
        if (start.input().isPresent()) {
            var _ = run.input();
        }
        Refreshes refreshes = Refreshes.on(mobula());
        Optional<List<String>> inputs = StaleAssets.scheduledInputs(file, AttachedTrigger.all(mobula()));
        print(
                "With this file applied, a refresh of its assets",
                refreshes.explainAfter(file.workflow(), inputs, refreshOf(file.name())));
        printUnseen(file.workflow().assets());
        console.warn(NEW_RUN_DIFFERS);
        return 0;
    }

    /** The plan of a refresh ignores a misspelt field, and only its start would refuse it. */
    private void checkInput(String workflow) {
        var _ = Workflows.on(mobula()); // creates the client
        start.input().ifPresent(json -> new RegisteredWorkflows(RunClient.of(mobula())).checkInput(workflow, json));
    }

    private RecipeStore recipes() {
        return new RecipeStore(RecordJournal.of(RunStorage.of(mobula())));
    }

    private static String asRefresh(String workflow) {
        return "Workflow " + workflow + " has assets, so without --new-run the question is about a refresh. A refresh";
    }

    private Refresh refreshOf(String name) {
        if (start.slice().from().size() > 1) throw new IllegalArgumentException("A refresh takes one --from");
        return isForced ? refresh.refresh(name).force() : refresh.refresh(name);
    }

    private void print(String subject, SequencedMap<Refreshes.Job, List<String>> jobs) {
        console.print(subject + (jobs.isEmpty() ? " would make nothing." : ":"));
        if (!jobs.isEmpty()) new RefreshReports(console).plan(jobs);
    }

    /** These assets and their inputs may be out of date although they count as fresh. */
    private void printUnseen(Collection<String> assets) {
        var reader = new AssetReader(recipes().journal(), System.currentTimeMillis());
        var all = new ArrayList<>(assets);
        for (int i = 0; i < all.size(); i++) {
            String asset = all.get(i);
            Optional.ofNullable(reader.wanted().recipes().get(asset)).stream()
                    .flatMap(known -> known.recipe().inputs().keySet().stream())
                    .filter(input -> !all.contains(input))
                    .forEach(all::add);
            List<String> unseen = reader.unseen(asset);
            if (!unseen.isEmpty())
                console.print(PrintableText.of(
                        "For " + asset + ", Mobula cannot see " + StoredFingerprint.sentence(unseen) + "."));
        }
    }

    /** Calls an action of {@code mobula runs}. */
    private int dryRun(List<String> action) {
        var words = new ArrayList<>(List.of("--dry-run"));
        if (console.isLocal()) words.add("--local");
        words.addAll(action);
        words.addAll(given.words());
        return new RunsCommand().run(words, console.terminal());
    }

    private Mobula mobula() {
        return console.connect("assets");
    }
}
