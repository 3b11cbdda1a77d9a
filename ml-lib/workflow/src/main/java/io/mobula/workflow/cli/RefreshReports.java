package io.mobula.workflow.cli;

import io.mobula.run.cli.Console;
import io.mobula.run.refresh.RefreshJob;
import io.mobula.run.view.Words;
import io.mobula.workflow.AssetPartitions;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.PartitionStatus;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.Refreshes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints partitions, the plan of a refresh, and its progress. */
public record RefreshReports(Console console) {
    private static final long PROGRESS_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    /** @param isEach whether each partition gets a line. Otherwise neighbours in one state share one. */
    void partitions(AssetPartitions asset, boolean isEach) {
        console.print(counts(asset));
        List<PartitionStatus> all = asset.partitions();
        if (all.isEmpty()) return;
        var rows = new ArrayList<List<String>>();
        var tables = new AssetTables(console, Instant.now());
        for (int first = 0, end; first < all.size(); first = end) {
            PartitionStatus one = all.get(first);
            end = first + 1;
            while (!isEach
                    && end < all.size()
                    && all.get(end).state() == one.state()
                    && note(all.get(end)).equals(note(one))) end++;
            Optional<AssetVersion> latest = end - first == 1 ? one.latest() : Optional.empty();
            rows.add(List.of(
                    range(all.subList(first, end).stream()
                            .map(PartitionStatus::key)
                            .toList()),
                    Words.of(one.state()),
                    latest.map(AssetVersion::version).orElse(""),
                    latest.map(tables::age).orElse(""),
                    note(one)));
        }
        console.table(List.of("PARTITIONS", "STATE", "VERSION", "MADE", "NOTE"), rows);
    }

    static String counts(AssetPartitions asset) {
        return "Asset %s has %s: %s."
                .formatted(
                        asset.asset(),
                        asset.description(),
                        Stream.of(PartitionStatus.State.values())
                                .map(state -> number(asset.count(state)) + " " + Words.of(state))
                                .collect(Collectors.joining(", ")));
    }

    private static String note(PartitionStatus one) {
        return one.latest()
                .map(made -> AssetTables.shorten(AssetTables.notes(one.reasons(), Optional.empty(), made)))
                .orElse("");
    }

    private static String range(List<String> keys) {
        if (keys.size() <= 3) return String.join(", ", keys);
        return keys.getFirst() + " … " + keys.getLast() + " (" + number(keys.size()) + ")";
    }

    /** Says for each asset why it is made again. */
    void reasons(SequencedMap<Refreshes.Job, List<String>> jobs) {
        var byAssets = new LinkedHashMap<List<String>, Set<String>>();
        jobs.forEach((job, reasons) -> byAssets.computeIfAbsent(job.assets(), _ -> new LinkedHashSet<>())
                .addAll(reasons));
        byAssets.forEach((assets, reasons) -> {
            if (!reasons.isEmpty())
                console.warn("Making " + String.join(", ", assets) + ": " + String.join("; ", reasons) + ".");
        });
    }

    public void plan(SequencedMap<Refreshes.Job, List<String>> jobs) {
        var groups = new LinkedHashMap<List<String>, List<Refreshes.Job>>();
        for (Refreshes.Job job : jobs.keySet()) {
            String action =
                    job.obstacle().isPresent() ? "leave out" : RefreshJob.action(jobs.getOrDefault(job, List.of()));
            groups.computeIfAbsent(
                            List.of(String.join(", ", job.assets()), job.workflow(), action), _ -> new ArrayList<>())
                    .add(job);
        }
        var rows = new ArrayList<List<String>>();
        groups.forEach((group, its) -> rows.add(List.of(
                group.get(0),
                range(its.stream()
                        .flatMap(job -> job.partition().stream())
                        .sorted()
                        .toList()),
                group.get(1),
                group.get(2) + its.getFirst().obstacle().map(why -> ": " + why).orElse(""))));
        console.table(List.of("ASSET", "PARTITIONS", "WORKFLOW", "WOULD"), rows);
    }

    /** Shows the progress until the end, and returns the exit code. */
    public int await(Refreshes refreshes, String id) {
        var printedNanos = new AtomicLong(System.nanoTime());
        try {
            RefreshStatus last = refreshes.await(id, status -> {
                if (status.note().isEmpty() && System.nanoTime() - printedNanos.get() < PROGRESS_INTERVAL_NANOS) return;
                printedNanos.set(System.nanoTime());
                if (status.state() == RefreshStatus.State.RUNNING)
                    console.warn((id + ": " + counts(status.jobs()) + ". " + status.note()).strip());
            });
            if (last.state() == RefreshStatus.State.SUCCEEDED && last.jobs().total() == 0)
                console.print("Nothing needs to be made.");
            else show(last);
            return last.state() == RefreshStatus.State.SUCCEEDED ? 0 : 1;
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    void show(RefreshStatus status) {
        console.print(status.id() + " of " + status.subject() + ": " + Words.of(status.state()));
        console.print("  " + counts(status.jobs()));
        if (!status.running().isEmpty()) console.print("  Under way: " + String.join(", ", status.running()));
        status.problems().forEach(problem -> console.print("  - " + problem));
        if (!status.note().isEmpty()) console.print("  " + status.note() + ".");
    }

    void list(List<RefreshStatus> all) {
        if (all.isEmpty()) console.print("There are no refreshes.");
        else
            console.table(
                    List.of("REFRESH", "OF", "STATE", "JOBS"),
                    all.stream()
                            .map(one -> List.of(one.id(), one.subject(), Words.of(one.state()), counts(one.jobs())))
                            .toList());
    }

    private static String counts(RefreshStatus.Jobs jobs) {
        return String.format(
                Locale.ROOT,
                "%,d of %,d done: %,d made, %,d unchanged, %,d failed, %,d left out",
                jobs.done(),
                jobs.total(),
                jobs.made(),
                jobs.unchanged(),
                jobs.failed(),
                jobs.leftOut());
    }

    private static String number(int count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
