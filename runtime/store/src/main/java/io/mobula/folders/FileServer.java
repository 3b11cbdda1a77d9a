package io.mobula.folders;

import com.google.protobuf.ByteString;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.CollectedFiles;
import io.mobula.api.spi.EachNode;
import io.mobula.api.spi.FileOffer;
import io.mobula.api.spi.ProgramRoot;
import io.mobula.code.Blob;
import io.mobula.code.BlobFetcher;
import io.mobula.code.BlobSource;
import io.mobula.core.id.ProcessId;
import io.mobula.folders.proto.Change;
import io.mobula.folders.proto.Commit;
import io.mobula.folders.proto.CommitResult;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.FileReply;
import io.mobula.folders.proto.ListPage;
import io.mobula.folders.proto.Welcome;
import io.mobula.system.Threads;
import io.mobula.wire.FileVersions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Offers the files of this program to its executors. It reads no file until one needs a copy. Thread safety: any thread. */
public final class FileServer implements JobFiles, BlobSource, AutoCloseable {
    /** The name under which executors ask for {@link FileOffer#installation}. */
    static final String INSTALLATION = "the interpreter and its packages";

    private static final int MAX_NOTED_PATHS = 8;
    private static final Duration NEWS_LIMIT = Duration.ofSeconds(30);
    private static final Duration NEWS_POLL = Duration.ofMillis(5);

    /** The program's view of the cluster. */
    public interface Executors {
        /** Empty if the process does not work for this program. */
        Optional<Place> placeOf(ProcessId process);

        BlobFetcher fetcherOf(ProcessId process);

        boolean areAllOnThisMachine();

        /** Tells the jobs that have no work left. It says no if in doubt. */
        Predicate<ProcessId> endedJobs();
    }

    public record Place(String node, boolean isSameMachine) {}

    /**
     * @param keptFiles a folder of this program for deleted files and for the losers of conflicts
     * @param alwaysCopies whether even a node that sees the folder gets a copy
     * @param notes takes lines for the user
     */
    public record Settings(
            FileOffer offer,
            OfferedFolder folder,
            FileCache cache,
            Path keptFiles,
            boolean alwaysCopies,
            Consumer<String> notes) {
        /** For a cluster with other machines. Blocks while the user is asked. */
        public Settings withConsent() {
            OfferedFolder asked = folder.afterQuestion(offer.terminal());
            if (asked.consent().isEmpty() && !offer.variables().isEmpty())
                notes.accept("Other machines do not get your environment variables. " + asked.remedy());
            return new Settings(offer, asked, cache, keptFiles, alwaysCopies, notes);
        }
    }

    private record OwnFolder(ServedFolder served, ReturnedFiles returned) {}

    private record LastCommit(long number, FutureTask<CommitResult> result) {}

    private final Settings settings;
    private final ProcessId self;
    private final Executors executors;
    private final FileVersions versions;
    private final Path root;
    private final boolean hasCopies;
    private final SavedChanges saved;
    private final LateDelivery late;
    private final String start = UUID.randomUUID().toString();
    private final Map<String, ServedFolder> others = new ConcurrentHashMap<>();
    private final Object addingOther = new Object();
    private final Map<ProcessId, LastCommit> commits = new ConcurrentHashMap<>();
    private final Set<String> noted = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean isGreeted = new AtomicBoolean();
    private final AtomicBoolean hasLastingWork = new AtomicBoolean();
    private volatile Optional<OwnFolder> own = Optional.empty();
    private volatile boolean hasOtherWriters;

    /** Whether another machine writes to the folder itself, which the kernel does not report. */
    private volatile boolean hasUnseenWriters;

    private volatile boolean isClosed;

    public FileServer(
            Settings settings, ProcessId self, Executors executors, FileVersions versions, FileStorage storage) {
        this.settings = settings;
        this.self = self;
        this.executors = executors;
        this.versions = versions;
        root = settings.folder.root();
        hasCopies = settings.alwaysCopies || !executors.areAllOnThisMachine();
        saved = SavedChanges.ofFolder(storage, System.getProperty("user.name"), root);
        late = new LateDelivery(
                saved,
                (node, source, changes) -> apply(new ReturnedFiles.Sender(self, node, source::fetch), changes),
                executors::endedJobs);
        versions.follow(self);
    }

    /** Only notes that something has changed. The files are read when an executor asks. */
    @Override
    public long publish() {
        if (own.isEmpty()) return 0;
        long version = own.get().served.watch.news();
        if (version > versions.of(self)) versions.heard(self, version);
        return version;
    }

    @Override
    public Optional<Blob> find(String sha256) {
        return folders().flatMap(folder -> folder.index.find(sha256).stream()).findFirst();
    }

    @Override
    public Optional<String> remedyForVariables() {
        return sendsVariables(executors.areAllOnThisMachine())
                ? Optional.empty()
                : Optional.of(settings.folder.remedy());
    }

    @Override
    public boolean offersSetting(String name, String value) {
        return value.equals(settings.offer.settings().get(name))
                || value.equals(settings.offer.variables().get(name));
    }

    /** A copy follows only its own program. */
    @Override
    public Optional<String> identity() {
        if (hasCopies) return Optional.of(self.toString());
        FileOffer offer = settings.offer;
        return Optional.of(
                List.of(offer.workingFolder(), new TreeMap<>(offer.variables()), new TreeMap<>(offer.settings()))
                        .toString());
    }

    /** The first round serves a program that is killed. The second brings the copies up to date. */
    @Override
    public Optional<Runnable> leaveOnNodes(Mobula session) {
        if (!beginsLastingWork()) return Optional.empty();
        var keep = new EachNode.KeepProgram();
        String name = "keep the program's files";
        List<ObjectRef<Boolean>> first = hasCopies
                ? EachNode.submit(session, name, keep)
                : List.of(session.task().name(name).cpus(0).<Boolean>submit(keep)); // all nodes have one cache
        return Optional.of(() -> {
            try {
                if (hasCopies && hasOtherWriters)
                    settings.notes.accept(
                            "From now on, the nodes that use this folder itself and the other nodes do not see each other's files. MOBULA_FILES=copy avoids that");
                long version = publish();
                if (EachNode.await(hasCopies ? EachNode.submit(session, name, keep) : first, settings.notes)
                        && !commits.isEmpty()) late.forget(saved.ofJob(self, start), version);
            } catch (MobulaException stopped) {
                settings.notes.accept("The nodes may lack this program's newest files. " + stopped.getMessage());
            }
        });
    }

    /** True only the first time. From then on, the copies also save the changes that they return. */
    boolean beginsLastingWork() {
        return !hasLastingWork.getAndSet(true);
    }

    @Override
    public CollectedFiles collect() {
        try {
            CollectedFiles collected = late.deliver();
            if (!collected.paths().isEmpty())
                settings.notes.accept("Fetched the files that work has written after the end of its program: "
                        + listed(collected.paths()));
            return collected;
        } catch (IOException | UncheckedIOException failure) {
            throw FileFailures.notSent(failure);
        }
    }

    private boolean sendsVariables(boolean isSameMachine) {
        return (isSameMachine && !settings.alwaysCopies) || settings.folder.sendsVariables();
    }

    private Stream<ServedFolder> folders() {
        return Stream.concat(own.map(OwnFolder::served).stream(), others.values().stream());
    }

    /** Blocks. A repeated question does no harm. */
    public ByteString answer(ProcessId from, ByteString question) {
        FileReply.Builder reply = FileReply.newBuilder();
        try {
            Place place = awaitPlace(from);
            fill(
                    reply,
                    new ReturnedFiles.Sender(from, place.node, executors.fetcherOf(from)),
                    place,
                    FileQuestion.parseFrom(question));
        } catch (Exception failure) {
            reply.setFailure(FileFailures.describe(failure));
        }
        return reply.build().toByteString();
    }

    /** An executor may ask before the program has heard of it. */
    private Place awaitPlace(ProcessId process) throws IOException, InterruptedException {
        for (long start = System.nanoTime(); !isClosed && System.nanoTime() - start < NEWS_LIMIT.toNanos(); ) {
            Optional<Place> place = executors.placeOf(process);
            if (place.isPresent()) return place.get();
            Thread.sleep(NEWS_POLL);
        }
        throw new IOException(process + " does not work for this program");
    }

    private void fill(FileReply.Builder reply, ReturnedFiles.Sender from, Place place, FileQuestion question)
            throws Exception {
        switch (question.getQuestionCase()) {
            case HELLO -> {
                reply.setWelcome(welcome(place));
                if (hasCopies && !isGreeted.getAndSet(true))
                    Threads.virtual("mobula-files").start(this::noteUnfetched);
            }
            case MAKE_PROBE -> {
                if (Files.isWritable(root))
                    reply.setProbe(
                            Files.writeString(probeOf(from.process()), "").toString());
            }
            case WORKS_IN_PLACE -> {
                if (Files.isWritable(root)) Files.deleteIfExists(probeOf(from.process()));
                if (question.getWorksInPlace()) hasOtherWriters = true;
                if (question.getWorksInPlace() && !place.isSameMachine) hasUnseenWriters = true;
                own.ifPresent(
                        folder -> folder.served.watch.suspect(Consent.FILE)); // makes a version, so all copies ask
                reply.setVersion(publish());
            }
            case LIST -> {
                ServedFolder folder = folderOf(question);
                if (hasUnseenWriters) folder.watch.suspect("");
                reply.setVersion(publish()); // first, so that the page has all changes of this version
                reply.setPage(folder.page(question.getList()).setHasOtherWriters(hasOtherWriters));
                if (!question.hasOtherFolder()) noteWithheld(reply.getPage());
            }
            case COMMIT ->
                reply.setCommitted(commit(from, question.getCommit())).setVersion(publish());
            case LOCATE -> reply.setLocations(folderOf(question).holders.locate(from.process(), question.getLocate()));
            case PROGRESS -> noteProgress(question, place);
            case QUESTION_NOT_SET -> throw new IOException("the program's Mobula is older than the node's");
        }
    }

    private void noteUnfetched() {
        try {
            if (late.isDue())
                settings.notes.accept("Work of an earlier program has files for this folder. `mobula fetch` gets them");
        } catch (RuntimeException noJournal) {
            // The program's own work reports that, if it needs the journal.
        }
    }

    private void noteProgress(FileQuestion question, Place place) {
        long totalBytes = Math.max(1, question.getProgress().getTotalBytes());
        settings.notes.accept("Sending %s to %s: %d %% of %,d MiB"
                .formatted(
                        question.hasOtherFolder() ? question.getOtherFolder() : root,
                        place.node,
                        100 * question.getProgress().getReceivedBytes() / totalBytes,
                        Math.ceilDiv(totalBytes, 1 << 20)));
    }

    private Path probeOf(ProcessId executor) {
        return root.resolve(".mobula-probe-" + start + "-"
                + Integer.toHexString(executor.toString().hashCode()));
    }

    private Welcome.Builder welcome(Place place) throws IOException {
        FileOffer offer = settings.offer;
        Welcome.Builder welcome = Welcome.newBuilder()
                .setFolder(root.toString())
                .setWorkingFolder(offer.workingFolder().toRealPath().toString())
                .setUser(System.getProperty("user.name"))
                .setIsSameMachine(place.isSameMachine)
                .setNode(place.node)
                .setStart(start)
                .setIsJava(offer.language() == FileOffer.Language.JAVA)
                .putAllSettings(offer.settings())
                .setRemedy(settings.folder.remedy());
        if (!settings.alwaysCopies) FileStatus.of(root).ifPresent(status -> welcome.setInode(status.inode()));
        if (sendsVariables(place.isSameMachine)) welcome.putAllVariables(offer.variables());
        else if (welcome.getIsJava())
            welcome.addAllWithheldVariables(offer.variables().keySet());
        return welcome;
    }

    private void noteWithheld(ListPage page) {
        if (ProgramRoot.isShared(root) || noted.size() > MAX_NOTED_PATHS) return;
        List<String> paths = page.getEntriesList().stream()
                .filter(Entries::isWithheld)
                .map(Entries::shown)
                .sorted()
                .filter(noted::add)
                .toList();
        if (paths.isEmpty()) return;
        settings.notes.accept("These paths stay on this machine: " + listed(paths) + ". " + settings.folder.remedy());
    }

    private static String listed(List<String> paths) {
        String more = paths.size() > MAX_NOTED_PATHS ? " and more" : "";
        return paths.stream().limit(MAX_NOTED_PATHS).collect(Collectors.joining(", ", "", more));
    }

    private CommitResult commit(ReturnedFiles.Sender from, Commit commit) throws Exception {
        var fresh = new LastCommit(commit.getNumber(), new FutureTask<>(() -> {
            return apply(from, commit.getChangesList()).toBuilder()
                    .setHasLastingWork(hasLastingWork.get())
                    .build();
        }));
        FutureTask<CommitResult> once =
                commits.merge(from.process(), fresh, (last, _) -> last.number < fresh.number ? fresh : last).result;
        once.run();
        return once.get();
    }

    private CommitResult apply(ReturnedFiles.Sender from, List<Change> changes) throws IOException {
        CommitResult result = ownFolder().returned.apply(from, changes);
        result.getConflictsList().forEach(settings.notes); // the task that fails need not be the writer
        return result;
    }

    private synchronized OwnFolder ownFolder() throws IOException {
        if (own.isEmpty()) {
            var served = new ServedFolder(byRules(root), FolderWatch.open(), self);
            own = Optional.of(
                    new OwnFolder(served, new ReturnedFiles(served, settings.keptFiles, settings.folder.remedy())));
            Path working = settings.offer.workingFolder().toRealPath();
            if (!working.startsWith(root))
                settings.notes.accept(
                        "On other machines, relative paths begin in " + root + ", because " + working + " is not sent");
        }
        return own.get();
    }

    private ServedFolder folderOf(FileQuestion question) throws Exception {
        if (!question.hasOtherFolder()) return ownFolder().served;
        String name = question.getOtherFolder();
        synchronized (addingOther) {
            if (!others.containsKey(name))
                others.put(name, new ServedFolder(otherSource(name), FolderWatch.blind(), self));
            return others.get(name);
        }
    }

    private ServedFolder.Source otherSource(String name) throws Exception {
        FileOffer offer = settings.offer;
        if (offer.otherFolders().contains(Path.of(name)))
            return byRules(Path.of(name).toRealPath());
        if (!name.equals(INSTALLATION) || offer.installation().isEmpty())
            throw new IOException("the program does not offer " + name);
        return new ServedFolder.Source(
                offer.installation().get().call(),
                Selection.Everything::new,
                FolderScan.Links.FOLLOW_ALL,
                settings.cache.index(name));
    }

    private ServedFolder.Source byRules(Path folder) throws IOException {
        return new ServedFolder.Source(
                folder,
                () -> settings.folder.selection(folder),
                FolderScan.Links.FOLLOW_OUTWARD,
                settings.cache.index(folder.toString()));
    }

    public void died(ProcessId executor) {
        commits.remove(executor);
        folders().forEach(folder -> folder.holders.died(executor));
    }

    @Override
    public void close() {
        isClosed = true;
        own.ifPresent(folder -> folder.returned.close());
        folders().forEach(folder -> folder.watch.close());
    }
}
