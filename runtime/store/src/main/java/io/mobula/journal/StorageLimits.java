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
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the transactions of one batch against the projects' quotas and fair shares of storage (ADR 96). At either limit a
 * project can start no run. Other changes may use a reserve beyond it. Deletions, small changes and the changes of started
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

    /** The part of all storage that must stay free for a project to start runs beyond its share. */
    private static final double FREE_TO_START = 0.2;

    /** The part that must stay free for such a project to make any other change. */
    private static final double FREE_TO_CONTINUE = 0.1;

    /**
     * The bytes that a transaction or a file adds to a project.
     *
     * @param freeAfterBytes the room that the cluster has left with them
     */
    private record Growth(
            ProjectName project, long usedBytes, long neededBytes, long freeAfterBytes, boolean startsRun) {
        boolean exceeds(long limitBytes) {
            long reserve = (startsRun || limitBytes == 0) ? 0 : Math.max(MIN_RESERVE_BYTES, limitBytes / 10);
            return usedBytes + neededBytes - reserve > limitBytes;
        }
    }

    private final SegmentStore store;
    private final long freeBytes;
    private final Map<ProjectName, Project> settings = new HashMap<>();

    /** Empty until a share is needed. */
    private OptionalInt allWeights = OptionalInt.empty();

    /** The bytes and files that the accepted transactions of this batch add. */
    private final Map<ProjectName, Long> addedBytes = new HashMap<>();

    private final Map<ProjectName, Set<SavedValue.File>> addedFiles = new HashMap<>();

    StorageLimits(SegmentStore store, StorageSpace space) {
        this.store = store;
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

    /** The reason to refuse a file that is not on the disks yet. */
    Optional<String> refusal(ProjectName project, SavedValue.File file) {
        return store.keeps(project, file)
                ? Optional.empty()
                : refusal(new Growth(
                        project, store.storedBytes(project), file.sizeBytes(), freeBytes - file.sizeBytes(), false));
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
        long needed = Transactions.checkedSize(own)
                + files.stream().mapToLong(SavedValue.File::sizeBytes).sum();
        // The files of a transaction are on the disks already.
        var growth = new Growth(
                project,
                store.storedBytes(project) + addedBytes.getOrDefault(project, 0L),
                needed,
                freeBytes,
                startsRun);
        boolean isLimited = startsRun || (!changesRun && needed > MAX_SMALL_CHANGE_BYTES);
        Optional<String> reason = isLimited ? refusal(growth) : Optional.empty();
        if (reason.isPresent()) return reason;
        addedBytes.merge(project, needed, Long::sum);

        earlier.addAll(files);
        return Optional.empty();
    }

    private Optional<String> beyondQuota(Growth growth) {
        return settings(growth.project)
                .quota()
                .storageBytes()
                .filter(growth::exceeds)
                .map(quota -> (growth.neededBytes > quota
                                ? "that is more than its whole quota of %,d. A workflow counts with its jars, also those of Mobula. Raise"
                                        .formatted(quota)
                                : "it uses %,d of its quota of %,d. Delete runs or workflows, or raise"
                                        .formatted(growth.usedBytes, quota))
                        + " the quota with `mobula project set %s --storage SIZE`.".formatted(growth.project));
    }

    private Optional<String> beyondShare(Growth growth) {
        long totalBytes = store.storedBytes() + growth.neededBytes + growth.freeAfterBytes;
        if (growth.freeAfterBytes >= totalBytes * (growth.startsRun ? FREE_TO_START : FREE_TO_CONTINUE))
            return Optional.empty();
        int weight = settings(growth.project).weight();
        int allWeights = allWeights();
        long share = totalBytes / allWeights * weight;
        if (weight == allWeights || !growth.exceeds(share)) return Optional.empty();
        return Optional.of(
                "it uses %,d, and its fair share is %,d of the cluster's %,d. The remaining space is kept for other projects. Delete runs or workflows, raise the weight with `mobula project set %s --weight N`, or add disk space and durable.capacity."
                        .formatted(growth.usedBytes, share, totalBytes, growth.project));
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
