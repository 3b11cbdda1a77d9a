package io.mobula.folders;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.code.BlobFetcher;
import io.mobula.core.id.ProcessId;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.FileReply;
import io.mobula.folders.proto.ListRequest;
import io.mobula.folders.proto.LocateRequest;
import io.mobula.folders.proto.Progress;
import io.mobula.wire.CommonProtos;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Brings the changes of one of the program's folders into a copy. One thread at a time may use it. */
final class FolderPull {
    /** The most rounds for a file that changes while it is sent. */
    static final int MAX_ROUNDS = 8;

    /** Less comes straight from the program, which saves two questions. */
    private static final long MIN_SHARED_BYTES = 1 << 20;

    private static final long BATCH_BYTES = 32 << 20;
    private static final Duration CLAIM_POLL = Duration.ofMillis(50);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    /** Tells whether the copy can take the program's entry without losing anything of its own. */
    interface LocalCheck {
        boolean admits(FileEntry entry) throws IOException;
    }

    /** @param earlier the saved index of an older copy on this machine, which may have some of the files */
    record Target(FolderIndex index, Path drafts, Path earlier, FileCache cache) {}

    private final ProgramLink link;
    private final FileQuestion subject;
    private final Target target;
    private final FolderIndex index;
    private final FolderWriter writer;

    /** The program's entries that the copy does not have yet. */
    private final Map<String, FileEntry> pending = new HashMap<>();

    /** The paths of an earlier program that this one has not named so far. */
    private final Set<String> unlisted;

    private final Map<String, String> withheld = new ConcurrentHashMap<>();
    private final List<String> received = new ArrayList<>();
    private Optional<String> missed = Optional.empty();
    private Optional<FolderIndex> earlier = Optional.empty();
    private long position;
    private volatile boolean hasOtherWriters;

    /** @param subject names the folder. Paths of the index that the program lacks will be deleted */
    FolderPull(ProgramLink link, FileQuestion subject, Target target) {
        this.link = link;
        this.subject = subject;
        this.target = target;
        index = target.index;
        writer = new FolderWriter(index);
        unlisted = new HashSet<>(index.below(""));
    }

    /** Returns the version that the copy then has. A path with a change of its own waits until that is returned. */
    long pull(LocalCheck check) throws IOException {
        for (int round = 1; ; round++) {
            long version = list();
            unlisted.forEach(path -> pending.put(path, Entries.absent(path)));
            unlisted.clear();
            missed = Optional.empty();
            applyPending(check);
            if (missed.isEmpty()) return version;
            if (round == MAX_ROUNDS) throw new IOException(missed.get());
        }
    }

    private long list() throws IOException {
        while (true) {
            FileReply reply = link.ask(
                    subject.toBuilder().setList(ListRequest.newBuilder().setAfter(position)));
            for (FileEntry entry : reply.getPage().getEntriesList()) {
                String path = entry.getPath();
                if (unlisted.remove(path) && entry.equals(index.entry(path))) continue;
                Entries.check(entry);
                pending.put(path, Entries.travels(entry) ? entry : Entries.absent(path));
                if (Entries.isWithheld(entry)) withheld.put(path, Entries.shown(entry));
                else withheld.remove(path);
            }
            position = reply.getPage().getPosition();
            hasOtherWriters = reply.getPage().getHasOtherWriters();
            if (!reply.getPage().getHasMore()) return reply.getVersion();
        }
    }

    private void applyPending(LocalCheck check) throws IOException {
        pending.values().removeIf(entry -> entry.equals(index.entry(entry.getPath())));
        var due = new ArrayDeque<>(Entries.inOrder(pending.values()));
        long totalBytes = due.stream()
                .filter(this::needsBytes)
                .mapToLong(FileEntry::getSizeBytes)
                .sum();
        boolean isShared = totalBytes >= MIN_SHARED_BYTES;
        if (isShared && earlier.isEmpty()) earlier = Optional.of(FolderIndex.read(target.earlier));
        if (totalBytes >= BATCH_BYTES) target.cache.makeRoom(totalBytes);
        LongConsumer progress = reporter(totalBytes);
        try {
            while (!due.isEmpty()) {
                int before = due.size();
                due.addAll(applyBatch(takeBatch(due), isShared, check, progress));
                if (due.size() == before) LockSupport.parkNanos(CLAIM_POLL.toNanos());
            }
        } finally {
            if (isShared) {
                var _ = locate(List.of());
            }
            received.clear();
        }
    }

    private boolean needsBytes(FileEntry entry) {
        return entry.getKind() == FileKind.FILE && !Entries.haveSameContent(entry, index.entry(entry.getPath()));
    }

    private static List<FileEntry> takeBatch(Queue<FileEntry> due) {
        var batch = new ArrayList<FileEntry>();
        for (long bytes = 0; !due.isEmpty() && bytes < BATCH_BYTES && batch.size() < Drafts.MAX_FILES; ) {
            batch.add(due.remove());
            bytes += batch.getLast().getSizeBytes();
        }
        return batch;
    }

    /** Returns the files that another executor is still fetching. */
    private List<FileEntry> applyBatch(List<FileEntry> batch, boolean isShared, LocalCheck check, LongConsumer progress)
            throws IOException {
        List<FileEntry> files = batch.stream().filter(this::needsBytes).toList();
        Map<String, ProcessId> holders = isShared ? locate(files) : Map.of();
        Predicate<FileEntry> waits = entry -> isShared && needsBytes(entry) && !holders.containsKey(entry.getSha256());
        List<FileEntry> later = files.stream().filter(waits).toList();
        try (var drafts = new Drafts(target.drafts, progress)) {
            drafts.fetch(
                    files.stream().filter(waits.negate()).toList(),
                    file -> sources(file, holders.getOrDefault(file.getSha256(), link.program())));
            for (FileEntry entry : batch) if (!waits.test(entry)) apply(entry, drafts, check);
        }
        return later;
    }

    private void apply(FileEntry entry, Drafts drafts, LocalCheck check) throws IOException {
        String path = entry.getPath();
        if (needsBytes(entry) && drafts.of(entry).isEmpty())
            missed = Optional.of(path + " did not arrive in " + MAX_ROUNDS + " tries: " + drafts.lastMiss()
                    + ". If the work does not need it, name it in " + IgnoreRules.OWN_FILE);
        else if (!writer.isBehindLink(path) && check.admits(entry)) {
            index.put(writer.write(entry, drafts.of(entry)));
            pending.remove(path);
            if (entry.getKind() == FileKind.FILE) received.add(entry.getSha256());
        }
    }

    private Map<String, ProcessId> locate(List<FileEntry> files) throws IOException {
        LocateRequest.Builder request = LocateRequest.newBuilder().addAllReceived(received);
        received.clear();
        files.forEach(file -> request.addWanted(file.getSha256()));
        var holders = new HashMap<String, ProcessId>();
        link.ask(subject.toBuilder().setLocate(request))
                .getLocations()
                .getHoldersMap()
                .forEach((sha256, holder) -> holders.put(sha256, CommonProtos.process(holder)));
        return holders;
    }

    private List<BlobFetcher> sources(FileEntry file, ProcessId holder) {
        return Stream.concat(
                        Stream.concat(Stream.of(index), earlier.stream())
                                .filter(near -> near.find(file.getSha256()).isPresent())
                                .map(Drafts::from),
                        Stream.of(holder, link.program()).distinct().map(link::fetcherOf))
                .toList();
    }

    private LongConsumer reporter(long totalBytes) {
        var receivedBytes = new AtomicLong();
        var reportedNanos = new AtomicLong(System.nanoTime());
        return bytes -> {
            long sum = receivedBytes.addAndGet(bytes);
            long last = reportedNanos.get();
            if (System.nanoTime() - last < PROGRESS_INTERVAL.toNanos()
                    || !reportedNanos.compareAndSet(last, System.nanoTime())) return;
            try {
                var _ = link.ask(subject.toBuilder()
                        .setProgress(Progress.newBuilder().setReceivedBytes(sum).setTotalBytes(totalBytes)));
            } catch (IOException programEnded) {
                throw new UncheckedIOException(programEnded);
            }
        };
    }

    boolean hasOtherWriters() {
        return hasOtherWriters;
    }

    List<String> withheld() {
        return withheld.values().stream().sorted().toList();
    }
}
