package io.mobula.trigger.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.cli.Actions;
import io.mobula.run.cli.Console;
import io.mobula.run.view.Words;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.Backfills;
import io.mobula.trigger.log.StoredBackfill;
import io.mobula.yaml.ZoneNames;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code mobula backfill}. */
@Command(footer = "%nExample: mobula backfill start nights --from 2026-03-01 --to 2026-03-31 --missing")
record BackfillActions(Console console) {
    /** A backfill with more runs is more likely a slip in a date than a wish. */
    private static final int MAX_RUNS_UNASKED = 1_000;

    private static final int MAX_LISTED = 1_000;
    private static final long PROGRESS_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();
    private static final String ID = "The id of the backfill.";
    private static final String WAIT = "Show the progress until the end, and exit with 1 unless all runs succeed.";

    @Command(
            name = "start",
            description = {
                "Start a run for each date or partition.",
                "The dates are the times of a trigger's schedule, or the days for a workflow without one."
            })
    int start(
            @Parameters(paramLabel = "NAME", description = "The name of a trigger or a workflow.") String name,
            @Option(
                            names = "--from",
                            paramLabel = "DATE",
                            description = "The first day, or a time such as 2026-03-01T06:00.")
                    Optional<String> from,
            @Option(names = "--to", paramLabel = "DATE", description = "The last day or time.") Optional<String> to,
            @Option(names = "--partitions", paramLabel = "A,B", description = "The partitions, in place of dates.")
                    Optional<String> partitions,
            @Option(
                            names = "--missing",
                            description =
                                    "Only those without a run. For partitioned assets, use `mobula assets refresh`.")
                    boolean missing,
            @Option(names = "--failed", description = "Only those whose latest run has failed.") boolean failed,
            @Option(
                            names = "--concurrency",
                            paramLabel = "N",
                            description = "The runs that are under way at once. Default: 4.")
                    Optional<Integer> concurrency,
            @Option(
                            names = "--input",
                            paramLabel = "JSON",
                            description = "The input of all runs. The fields that it lacks come from the schedule.")
                    Optional<String> input,
            @Option(
                            names = "--zone",
                            paramLabel = "ZONE",
                            description = "The zone of the dates. Default: the trigger's or the file's, else UTC.")
                    Optional<String> zone,
            @Option(names = "--newest-first", description = "Start with the latest date.") boolean isNewestFirst,
            @Option(names = "--dry-run", description = "List the dates that need a run, and start nothing.")
                    boolean isDryRun,
            @Option(names = "--yes", description = "Allow more than 1,000 runs.") boolean isConfirmed,
            @Option(names = "--wait", description = WAIT) boolean waits) {
        Backfill backfill = items(name, from, to, partitions);
        if (failed) backfill = backfill.only(missing ? Backfill.Only.MISSING_OR_FAILED : Backfill.Only.FAILED);
        else if (missing) backfill = backfill.only(Backfill.Only.MISSING);
        if (isNewestFirst) backfill = backfill.newestFirst();
        backfill = zone.map(ZoneNames::parse).map(backfill::zone).orElse(backfill);
        backfill = input.map(backfill::inputJson).orElse(backfill);
        backfill = concurrency.map(backfill::concurrency).orElse(backfill);

        Mobula mobula = console.connect("backfills");
        Backfills backfills = Backfills.on(mobula);
        Backfills.Preview preview = backfills.preview(backfill);
        console.print(String.format(
                Locale.ROOT,
                "Workflow %s, %s: %,d of %,d need a run.",
                preview.workflow(),
                preview.items(),
                preview.runs(),
                preview.total()));
        if (isDryRun) {
            backfills.previewItems(backfill, MAX_LISTED).forEach(item -> console.print("  " + item));
            if (preview.runs() > MAX_LISTED) console.print("  and " + (preview.runs() - MAX_LISTED) + " more");
        }
        if (isDryRun || preview.runs() == 0) return 0;
        if (preview.runs() > MAX_RUNS_UNASKED && !isConfirmed)
            throw new IllegalArgumentException(
                    "That is more than 1,000 runs, so nothing was started. If you mean it, add --yes");
        String id = backfills.start(backfill);
        console.terminal().recordChange("startBackfill", id);
        console.print("%1$s has started. `mobula backfill show %1$s%2$s` shows how far it is."
                .formatted(id, RunStorage.of(mobula).project().asOption()));
        // Without a cluster, only this process continues the backfill.
        return waits || RunStorage.of(mobula).isEmbedded() ? await(backfills, id) : 0;
    }

    @Command(name = "list", description = "List the backfills.")
    void list(@Option(names = "--json", description = Actions.JSON) boolean json) {
        List<BackfillStatus> all = backfills().list();
        if (json) console.printJson(all);
        else if (all.isEmpty()) console.print("There are no backfills.");
        else
            console.table(
                    List.of("BACKFILL", "WORKFLOW", "ITEMS", "STATE", "DONE", "FAILED"),
                    all.stream()
                            .map(one -> List.of(
                                    one.id(),
                                    one.workflow(),
                                    one.items(),
                                    Words.of(one.state()),
                                    one.done() + " of " + one.total(),
                                    Integer.toString(one.failed())))
                            .toList());
        if (!json && all.stream().anyMatch(one -> one.failed() > 0)) console.print(StoredBackfill.FIXED_COUNTS + ".");
    }

    @Command(name = "show", description = "Show how far a backfill is.")
    int show(
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(names = "--wait", description = WAIT) boolean waits,
            @Option(names = "--json", description = Actions.JSON) boolean json) {
        if (waits && json) throw new IllegalArgumentException("show takes either --wait or --json");
        if (waits) return await(backfills(), id);
        if (json) console.printJson(backfills().status(id));
        else print(backfills().status(id));
        return 0;
    }

    @Command(name = "cancel", description = "Start no more runs of a backfill. Running ones continue.")
    void cancel(@Parameters(paramLabel = "ID", description = ID) String id) {
        Backfills backfills = backfills();
        backfills.cancel(id);
        console.terminal().recordChange("cancelBackfill", id);
        print(backfills.status(id));
    }

    private Backfills backfills() {
        return Backfills.on(console.connect("backfills"));
    }

    private static Backfill items(
            String name, Optional<String> from, Optional<String> to, Optional<String> partitions) {
        if (partitions.isPresent() && from.isEmpty() && to.isEmpty())
            return Backfill.ofPartitions(
                    name,
                    Arrays.stream(partitions.get().split(",", -1))
                            .map(String::strip)
                            .toList());
        if (partitions.isPresent() || from.isEmpty() || to.isEmpty())
            throw new IllegalArgumentException("Give either --from and --to, or --partitions");
        return Backfill.between(name, from.get(), to.get());
    }

    private int await(Backfills backfills, String id) {
        var printedNanos = new AtomicLong(System.nanoTime());
        try {
            BackfillStatus last = backfills.await(id, status -> {
                if (status.note().isEmpty() && System.nanoTime() - printedNanos.get() < PROGRESS_INTERVAL_NANOS) return;
                printedNanos.set(System.nanoTime());
                if (status.state() != BackfillStatus.State.RUNNING) return;
                console.warn((counts(status) + ". " + status.note()).strip());
            });
            print(last);
            return last.state() == BackfillStatus.State.SUCCEEDED ? 0 : 1;
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private void print(BackfillStatus status) {
        console.print(status.id() + ": " + Words.of(status.state()));
        console.print("  Workflow " + status.workflow() + ", " + status.items());
        console.print("  " + counts(status));
        if (!status.running().isEmpty()) console.print("  Under way: " + String.join(", ", status.running()));
        if (!status.note().isEmpty()) console.print("  " + status.note() + ".");
    }

    private static String counts(BackfillStatus status) {
        return String.format(
                Locale.ROOT,
                "%,d of %,d done: %,d succeeded, %,d failed, %,d needed no run",
                status.done(),
                status.total(),
                status.succeeded(),
                status.failed(),
                status.leftOut());
    }
}
