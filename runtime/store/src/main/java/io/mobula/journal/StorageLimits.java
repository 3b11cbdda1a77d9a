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
 * project can start no run. Other changes may use a reserve beyond it, so that runs can end or be cancelled.
 * Deletions are always accepted.
 */
final class StorageLimits {
    /** The prefix of runs in {@code io.mobula.run.log.Streams}, which the runtime cannot name. */
    private static final String RUNS = "run/";

    /** Tokens and the audit log lie among the streams of the default project, but serve all. */
    private static final String ACCESS = "access/";

    private static final long MIN_RESERVE_BYTES = 1 << 20;

    /** The part of all storage that must stay free for a project to start runs beyond its share. */
    private static final double FREE_TO_START = 0.2;

    /** The same for its other changes. */
    private static final double FREE_TO_CONTINUE = 0.1;

    /** The bytes that one transaction adds to a project. */
    private record Growth(ProjectName project, long usedBytes, long neededBytes, boolean startsRun) {
        boolean exceeds(long limitBytes) {
            long reserve = (startsRun || limitBytes == 0) ? 0 : Math.max(MIN_RESERVE_BYTES, limitBytes / 10);
            return usedBytes + neededBytes - reserve > limitBytes;
        }
    }

    private final SegmentStore store;
    private final long totalBytes;
    private long freeBytes;
    private final Map<ProjectName, Project> settings = new HashMap<>();

    /** Empty until a share is needed. */
    private OptionalInt allWeights = OptionalInt.empty();

    /** The bytes and files that the accepted transactions of this batch add. */
    private final Map<ProjectName, Long> addedBytes = new HashMap<>();

    private final Map<ProjectName, Set<SavedValue.File>> addedFiles = new HashMap<>();

    StorageLimits(SegmentStore store, StorageSpace space) {
        this.store = store;
        long storedBytes = store.storedBytes();
        this.totalBytes = space.totalBytes(storedBytes);
        this.freeBytes = totalBytes - storedBytes;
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
                .flatMap(own -> refusal(own.getKey(), own.getValue()).stream())
                .findFirst();
    }

    private Optional<String> refusal(ProjectName project, Transaction own) {
        Set<SavedValue.File> earlier = addedFiles.computeIfAbsent(project, _ -> new HashSet<>());
        var files = new HashSet<SavedValue.File>();
        boolean startsRun = false;
        for (Transaction.Part part : own.parts()) {
            if (part instanceof Transaction.Keep keep) files.addAll(keep.files());
            if (part instanceof Transaction.Expect(String stream, long version))
                startsRun |= version == Journal.ABSENT && stream.startsWith(ProjectJournal.prefix(project) + RUNS);
        }
        files.removeIf(file -> earlier.contains(file) || store.keeps(project, file));
        long needed = Transactions.checkedSize(own)
                + files.stream().mapToLong(SavedValue.File::sizeBytes).sum();
        var growth = new Growth(
                project, store.storedBytes(project) + addedBytes.getOrDefault(project, 0L), needed, startsRun);
        Optional<String> reason = beyondQuota(growth).or(() -> beyondShare(growth));
        if (reason.isPresent())
            return Optional.of("Project %s cannot store %,d more bytes: %s".formatted(project, needed, reason.get()));
        addedBytes.merge(project, needed, Long::sum);
        freeBytes -= needed;
        earlier.addAll(files);
        return Optional.empty();
    }

    private Optional<String> beyondQuota(Growth growth) {
        return settings(growth.project)
                .quota()
                .storageBytes()
                .filter(growth::exceeds)
                .map(quota ->
                        "it uses %,d of its quota of %,d. Delete runs or workflows, or raise the quota with `mobula project set %s --storage SIZE`."
                                .formatted(growth.usedBytes, quota, growth.project));
    }

    private Optional<String> beyondShare(Growth growth) {
        if (freeBytes - growth.neededBytes >= totalBytes * (growth.startsRun ? FREE_TO_START : FREE_TO_CONTINUE))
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
