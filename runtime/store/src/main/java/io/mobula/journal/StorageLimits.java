package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Checks the transactions of one batch against the projects' quotas and fair shares of storage (ADR 96). At either limit a
 * project can start no run, and no actor that keeps new files. Other changes may use a reserve beyond it. Deletions, small changes and the changes of started
 * runs are accepted, so that work can be stopped; runs ask for room before they save a value.
 */
final class StorageLimits {
    /** The prefix of runs in {@code io.mobula.run.log.Streams}, which the runtime cannot name. */
    private static final String RUNS = "run/";

    /** Tokens and the audit log lie among the streams of the default project, but serve all. */
    private static final String ACCESS = "access/";

    private static final long MIN_RESERVE_BYTES = 1 << 20;

    /** Enough to pause a trigger, or to record why it cannot fire. */
    private static final long MAX_SMALL_CHANGE_BYTES = 8 << 10;

    /** The part of all storage that must stay free for a project to start new work beyond its share. */
    private static final double FREE_TO_START = 0.2;

    /** The part that must stay free for such a project to make any other change. */
    private static final double FREE_TO_CONTINUE = 0.1;

    /**
     * The bytes that a transaction or a file adds to a project.
     *
     * @param freeAfterBytes the room that the cluster has left with them
     * @param isNewWork whether they are for a new run or actor, which may not use the reserve
     */
    private record Growth(
            ProjectName project, long usedBytes, long neededBytes, long freeAfterBytes, boolean isNewWork) {
        boolean exceeds(long limitBytes) {
            long reserve = (isNewWork || limitBytes == 0) ? 0 : Math.max(MIN_RESERVE_BYTES, limitBytes / 10);
            return usedBytes + neededBytes - reserve > limitBytes;
        }
    }

    private final SegmentStore store;
    private final Supplier<StorageUse> measure;
    private final long freeBytes;
    private final Map<ProjectName, Project> settings = new HashMap<>();

    /** Empty until a limit applies to a change, because most batches have only changes of started runs. */
    private Optional<StorageUse> use = Optional.empty();

    /** Empty until a share is needed. */
    private OptionalInt allWeights = OptionalInt.empty();

    /** The bytes of records, and the files, that the accepted transactions of this batch add. */
    private final Map<ProjectName, Long> addedRecordBytes = new HashMap<>();

    private final Map<ProjectName, Set<SavedValue.File>> addedFiles = new HashMap<>();

    StorageLimits(SegmentStore store, StorageSpace space, Supplier<StorageUse> measure) {
        this.store = store;
        this.measure = measure;
        this.freeBytes = space.freeBytes();
    }

    /** The reason to refuse the transaction, for users; empty if it is accepted. */
    Optional<String> refusal(Transaction transaction) {
        if (Transactions.onlyDeletes(transaction)) return Optional.empty();
        var byProject = new TreeMap<ProjectName, Transaction>();
        for (Transaction.Part part : transaction.parts())
            ProjectJournal.ownerOf(part.stream())
                    .filter(_ -> !part.stream().startsWith(ACCESS))
                    .ifPresent(project -> byProject
                            .computeIfAbsent(project, _ -> new Transaction())
                            .add(part));
        return byProject.entrySet().stream()
                .flatMap(own -> admit(own.getKey(), own.getValue()).stream())
                .findFirst();
    }

    /** The reason to refuse files that are not on the disks yet. */
    Optional<String> refusal(ProjectName project, List<SavedValue.File> files, boolean isNewWork) {
        return refusal(project, use().newBytes(project, files), isNewWork);
    }

    /** The reason to refuse bytes that are not on the disks yet. */
    Optional<String> refusal(ProjectName project, long bytes, boolean isNewWork) {
        return bytes == 0
                ? Optional.empty()
                : refusal(new Growth(project, use().of(project), bytes, freeBytes - bytes, isNewWork));
    }

    private StorageUse use() {
        if (use.isEmpty()) use = Optional.of(measure.get());
        return use.get();
    }

    private Optional<String> refusal(Growth growth) {
        return beyondQuota(growth)
                .or(() -> beyondShare(growth))
                .map(reason -> "Project %s cannot store %,d more bytes: %s"
                        .formatted(growth.project, growth.neededBytes, reason));
    }

    private Optional<String> admit(ProjectName project, Transaction own) {
        Set<SavedValue.File> earlier = addedFiles.computeIfAbsent(project, _ -> new HashSet<>());
        var files = new HashSet<SavedValue.File>();
        boolean startsRun = false;
        boolean changesRun = false;
        for (Transaction.Part part : own.parts()) {
            if (part instanceof Transaction.Keep keep) files.addAll(keep.files());
            if (part instanceof Transaction.Expect(String stream, long version)
                    && stream.startsWith(ProjectJournal.prefix(project) + RUNS)) {
                startsRun |= version == Journal.ABSENT;
                changesRun = true;
            }
        }
        files.removeIf(file -> earlier.contains(file) || store.keeps(project, file));
        long recordBytes = Transactions.checkedSize(own);
        if (startsRun || (!changesRun && (recordBytes > MAX_SMALL_CHANGE_BYTES || !files.isEmpty()))) {
            long used =
                    use().of(project) + addedRecordBytes.getOrDefault(project, 0L) + use().newBytes(project, earlier);
            long needed = recordBytes + use().newBytes(project, files);
            // The files of a transaction are on the disks already.
            Optional<String> reason = (startsRun || needed > MAX_SMALL_CHANGE_BYTES)
                    ? refusal(new Growth(project, used, needed, freeBytes, startsRun))
                    : Optional.empty();
            if (reason.isPresent()) return reason;
        }
        addedRecordBytes.merge(project, recordBytes, Long::sum);
        earlier.addAll(files);
        return Optional.empty();
    }

    private Optional<String> beyondQuota(Growth growth) {
        return settings(growth.project)
                .quota()
                .storageBytes()
                .filter(growth::exceeds)
                .map(quota -> (growth.neededBytes > quota
                                ? "that is more than its whole quota of %,d. Code counts with its jars, also those of Mobula. Raise"
                                        .formatted(quota)
                                : "it uses %s of its quota of %,d. %s, or raise"
                                        .formatted(used(growth), quota, waysToFree(growth.project)))
                        + " the quota with `mobula project set %s --storage SIZE`.".formatted(growth.project));
    }

    private Optional<String> beyondShare(Growth growth) {
        long totalBytes = use().total() + growth.neededBytes + growth.freeAfterBytes;
        if (growth.freeAfterBytes >= totalBytes * (growth.isNewWork ? FREE_TO_START : FREE_TO_CONTINUE))
            return Optional.empty();
        int weight = settings(growth.project).weight();
        int allWeights = allWeights();
        long share = totalBytes / allWeights * weight;
        if (weight == allWeights || !growth.exceeds(share)) return Optional.empty();
        return Optional.of(
                "it uses %s, and its fair share is %,d of the cluster's %,d. The remaining space is kept for other projects. %s, raise the weight with `mobula project set %s --weight N`, or add disk space and durable.capacity."
                        .formatted(used(growth), share, totalBytes, waysToFree(growth.project), growth.project));
    }

    /** Names the parts that deleting runs does not free. */
    private String used(Growth growth) {
        var parts = new StringJoiner(", ", " (", ")").setEmptyValue("");
        long actors = use().ofActors(growth.project);
        long objects = use().ofObjects(growth.project);
        if (actors > 0) parts.add("%,d for deployments and detached actors".formatted(actors));
        if (objects > 0) parts.add("%,d for objects on disk".formatted(objects));
        return "%,d%s".formatted(growth.usedBytes, parts);
    }

    private String waysToFree(ProjectName project) {
        return "Delete runs or workflows"
                + (use().ofActors(project) > 0 ? ", remove deployments, kill detached actors" : "")
                + (use().ofObjects(project) > 0 ? ", release objects" : "");
    }

    private int allWeights() {
        if (allWeights.isEmpty()) {
            int sum = settings(ProjectName.DEFAULT).weight();
            for (var page = store.list(Projects.PREFIX, "");
                    !page.isEmpty();
                    page = store.list(Projects.PREFIX, page.getLast().name()))
                sum += page.stream()
                        .map(Project::decode)
                        .filter(project -> !project.name().isDefault())
                        .mapToInt(Project::weight)
                        .sum();
            allWeights = OptionalInt.of(sum);
        }
        return allWeights.getAsInt();
    }

    private Project settings(ProjectName project) {
        return settings.computeIfAbsent(
                project,
                _ -> store.find(Projects.PREFIX + project)
                        .map(Project::decode)
                        .orElseGet(() -> Project.named(project)));
    }
}
