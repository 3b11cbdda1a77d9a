package io.mobula.folders;

import io.mobula.api.spi.CollectedFiles;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.SubmittedFolder;
import io.mobula.code.Blob;
import io.mobula.code.BlobSource;
import io.mobula.core.message.Message;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.FileReply;
import io.mobula.folders.proto.KeptProgram;
import io.mobula.folders.proto.ListRequest;
import io.mobula.folders.proto.Welcome;
import io.mobula.system.Threads;
import io.mobula.wire.EncodedWork;
import io.mobula.wire.FileVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** An executor's side of the files of one program. Thread safety: any thread. */
public final class FileClient implements JobFiles, ProgramFiles, BlobSource, AutoCloseable {
    private final ProgramLink link;
    private final FileVersions versions;
    private final FileCache cache;
    private final KeptPrograms kept;
    private final FileStorage storage;

    /** Present if the program had ended before this executor began. */
    private final Optional<KeptProgram> ended;

    private final Welcome welcome;
    private final Path original;
    private final String user;
    private final boolean isInPlace;
    private final List<FolderIndex> served = new CopyOnWriteArrayList<>();
    private volatile Optional<FolderCopy> copy = Optional.empty();

    /** @param owner keeps the copies of different teams apart */
    public FileClient(ProgramLink link, FileVersions versions, KeptPrograms kept, String owner, FileStorage storage)
            throws IOException {
        this.storage = storage;
        this.link = link;
        this.versions = versions;
        this.kept = kept;
        cache = kept.cache();
        versions.follow(link.program());
        ended = link.hasEnded() ? kept.find(link.program()) : Optional.empty();
        welcome = ended.isPresent()
                ? ended.get().getWelcome()
                : link.ask(FileQuestion.newBuilder().setHello(true)).getWelcome();
        original = Path.of(welcome.getFolder());
        user = owner + "\0" + welcome.getUser();
        isInPlace = ended.isPresent() ? ended.get().getIsInPlace() : seesOriginal();
    }

    /** On another machine, only a new file proves it: machines from one image have equal paths and inodes. */
    private boolean seesOriginal() throws IOException {
        boolean looksSame = welcome.hasInode()
                && welcome.getUser().equals(System.getProperty("user.name"))
                && Files.isDirectory(original)
                && FileStatus.of(original)
                        .filter(status -> status.inode() == welcome.getInode())
                        .isPresent();
        if (!looksSame) return false;
        boolean isSame = welcome.getIsSameMachine() || seesProbe();
        versions.heard(
                link.program(),
                link.ask(FileQuestion.newBuilder().setWorksInPlace(isSame)).getVersion());
        return isSame;
    }

    private boolean seesProbe() throws IOException {
        FileReply reply = link.ask(FileQuestion.newBuilder().setMakeProbe(true));
        return reply.hasProbe() && Files.exists(Path.of(reply.getProbe()));
    }

    /** Returns when the program's folder is here. */
    public void fetchFolder() throws IOException {
        if (isInPlace && !Files.isDirectory(workingFolder())) throw new IOException(workingFolder() + " is gone");
        if (isInPlace) return;
        if (ended.isPresent()) {
            openCopy();
            copy.orElseThrow().resume();
        } else {
            // The program reads its folder while this node reads its copy.
            FileQuestion.Builder noEntries =
                    FileQuestion.newBuilder().setList(ListRequest.newBuilder().setAfter(Long.MAX_VALUE));
            var reading = new FutureTask<>(() -> link.ask(noEntries));
            Threads.virtual("mobula-files").start(reading);
            openCopy();
            copy.orElseThrow().survey();
            awaitAnswer(reading);
            copy.orElseThrow().fill();
        }
        Files.createDirectories(workingFolder());
    }

    private void openCopy() throws IOException {
        String key = user + "\0" + original;
        kept.forgetEnded();
        Optional<FileCache.Slot> reserved = cache.takeAgain(key, kept.fileOf(link.program()));
        if (ended.isPresent() && reserved.isEmpty())
            throw new IOException("this node's copy was deleted, or is in use");
        var opened = new FolderCopy(
                new FolderCopy.Job(
                        link,
                        versions,
                        SavedChanges.ofFolder(storage, welcome.getUser(), original)
                                .ofJob(link.program(), welcome.getStart()),
                        welcome.getNode()),
                cache,
                key,
                reserved.isPresent() ? reserved.get() : cache.take(key));
        copy = Optional.of(opened);
        served.add(opened.index);
    }

    private static void awaitAnswer(Future<FileReply> answer) throws IOException {
        try {
            var _ = answer.get();
        } catch (ExecutionException failure) {
            throw new IOException(FileFailures.describe(failure), failure);
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new IOException("the wait for the program was interrupted", cancelled);
        }
    }

    public boolean isOfJava() {
        return welcome.getIsJava();
    }

    @Override
    public long publish() {
        copy.ifPresent(FolderCopy::publish);
        return versions.of(link.program());
    }

    @Override
    public void publishResult() {
        copy.ifPresent(FolderCopy::publish);
        copy.ifPresent(FolderCopy::throwConflict);
    }

    @Override
    public boolean isBehind() {
        return copy.isPresent() && copy.get().lacks(versions.of(link.program()));
    }

    /** A repeated task must see the files that its lost attempt has returned. The versions of another job mean nothing here. */
    @Override
    public void awaitCaller(Message.Push push) {
        if (copy.isEmpty()) return;
        if (push.attempt() > 1) awaitNewest();
        else if (!push.dependencies().isEmpty()) awaitKnown();
        else if (push.job().equals(link.program())) await(((EncodedWork) push.work()).filesVersion());
        else if (link.hasEnded()) awaitKnown();
    }

    void await(long version) {
        if (copy.isPresent()) copy.get().await(version);
    }

    @Override
    public void awaitKnown() {
        await(versions.of(link.program()));
    }

    @Override
    public void awaitNewest() {
        await(Long.MAX_VALUE);
    }

    @Override
    public void bodyBegins() {
        if (copy.isPresent()) copy.get().runningBodies.incrementAndGet();
    }

    @Override
    public void bodyEnded() {
        if (copy.isPresent()) copy.get().runningBodies.decrementAndGet();
    }

    @Override
    public Optional<ProgramFiles> forLibraries() {
        return Optional.of(this);
    }

    @Override
    public Optional<String> identity() {
        return Optional.of(link.program().toString());
    }

    @Override
    public boolean isInPlace() {
        return isInPlace;
    }

    @Override
    public Optional<Copy> copy() {
        return copy.map(own -> new Copy(original, own.index.root(), withheld(), welcome.getRemedy()));
    }

    private List<String> withheld() {
        return ended.isPresent()
                ? ended.get().getWithheldList()
                : copy.map(FolderCopy::withheld).orElse(List.of());
    }

    @Override
    public synchronized void keep() throws IOException {
        kept.save(
                link.program(),
                KeptProgram.newBuilder()
                        .setWelcome(welcome)
                        .setIsInPlace(isInPlace)
                        .addAllWithheld(withheld())
                        .build());
        if (copy.isPresent()) copy.get().slot.reserveFor(kept.fileOf(link.program()));
        else kept.forgetEnded();
        SubmittedFolder.keep(original);
    }

    @Override
    public Path workingFolder() {
        Path ofProgram = Path.of(welcome.getWorkingFolder());
        return copy().map(own -> own.find(ofProgram).orElse(own.folder())).orElse(ofProgram);
    }

    @Override
    public Map<String, String> variables() {
        return welcome.getVariablesMap();
    }

    /** The names of a Java program's variables that have stayed behind. */
    public List<String> withheldVariables() {
        return welcome.getWithheldVariablesList();
    }

    /** Tells the user how to send them. */
    public String remedy() {
        return welcome.getRemedy();
    }

    @Override
    public Map<String, String> settings() {
        return welcome.getSettingsMap();
    }

    @Override
    public CollectedFiles collectInto(Path folder) throws IOException {
        Path root = folder.toRealPath();
        var source = new ServedFolder.Source(
                root,
                () -> Selection.byRules(root, Selection.Choice.SEND),
                FolderScan.Links.FOLLOW_OUTWARD,
                cache.index("collected\0" + root));
        var returned = new ReturnedFiles(
                new ServedFolder(source, FolderWatch.blind(), link.program()),
                root.resolveSibling("kept-files").resolve(UUID.randomUUID().toString()),
                "");
        return new LateDelivery(
                        SavedChanges.ofFolder(storage, System.getProperty("user.name"), root),
                        (node, from, changes) ->
                                returned.apply(new ReturnedFiles.Sender(link.program(), node, from::fetch), changes),
                        kept::isOver)
                .deliver();
    }

    @Override
    public void copyFolder(Path folder, Path target) throws IOException {
        copyOther(folder.toString(), target);
    }

    @Override
    public void copyInstallation(Path target) throws IOException {
        copyOther(FileServer.INSTALLATION, target);
    }

    private void copyOther(String name, Path target) throws IOException {
        var index = new FolderIndex(Files.createDirectories(target));
        Path saved = cache.index(user + "\0" + name);
        served.add(index);
        FileQuestion subject = FileQuestion.newBuilder().setOtherFolder(name).build();
        var _ = new FolderPull(
                        new ProgramFolder(link, subject, index), new FolderPull.Target(index, target, saved, cache))
                .pull(_ -> true);
        index.save(saved);
    }

    @Override
    public Optional<Blob> find(String sha256) {
        return served.stream().flatMap(index -> index.find(sha256).stream()).findFirst();
    }

    @Override
    public void close() {
        copy.ifPresent(FolderCopy::close);
        versions.forget(link.program());
    }
}
