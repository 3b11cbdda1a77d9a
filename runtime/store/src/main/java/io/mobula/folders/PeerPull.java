package io.mobula.folders;

import io.mobula.core.id.ProcessId;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.OwnChange;
import io.mobula.folders.proto.PeerQuestion;
import io.mobula.folders.proto.PeerReply;
import io.mobula.wire.CommonProtos;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;

/** Brings the changes of the other copies into one copy, after the program's end (FILE-6). Thread safety: any thread. */
final class PeerPull {
    private static final ScopedValue<Boolean> IS_ASKING = ScopedValue.newInstance();

    /** All copies must choose the same one of two changes with one version. */
    private static final Comparator<Offered> BY_AGE =
            Comparator.comparingLong((Offered one) -> one.own.getVersion()).thenComparing(Offered::holder);

    private record Offered(OwnChange own, ProcessId holder) {
        FileEntry entry() {
            return own.getChange().getAfter();
        }
    }

    private final ProgramLink link;
    private final FolderIndex index;
    private final FolderWriter writer;
    private final Path drafts;
    private final Map<String, Long> readBytes = new ConcurrentHashMap<>();
    private final Map<String, Offered> newest = new HashMap<>();

    /** The paths whose newest change is not applied yet, with the states that their writers have replaced. */
    private final Map<String, List<FileEntry>> pending = new HashMap<>();

    private final Map<String, FileEntry> ownNewest = new HashMap<>();

    PeerPull(ProgramLink link, FolderIndex index, Path drafts) {
        this.link = link;
        this.index = index;
        this.drafts = drafts;
        writer = new FolderWriter(index);
    }

    /** Whether this thread is in {@link #list}, whose tasks must not wait for files themselves. */
    static boolean isAsking() {
        return IS_ASKING.isBound();
    }

    /** Reads the new entries of all logs, also of this copy's own. */
    void list(PeerQuestion.Builder question) {
        ScopedValue.where(IS_ASKING, true).run(() -> {
            try {
                readLogs(question);
            } catch (IOException failure) {
                throw FileFailures.notSent(failure);
            }
        });
    }

    private void readLogs(PeerQuestion.Builder question) throws IOException {
        for (boolean hasMore = true; hasMore; ) {
            hasMore = false;
            for (byte[] answer :
                    link.askCopies(question.putAllReadBytes(readBytes).build().toByteArray())) {
                PeerReply reply = PeerReply.parseFrom(answer);
                if (!reply.hasHolder()) continue;
                ProcessId holder = CommonProtos.process(reply.getHolder());
                for (OwnChange change : reply.getChangesList()) note(new Offered(change, holder));
                readBytes.put(holder.toString(), reply.getReadBytes());
                hasMore |= reply.getHasMore();
            }
        }
    }

    private synchronized void note(Offered change) throws IOException {
        Entries.check(change.entry());
        String path = change.entry().getPath();
        newest.merge(path, change, (known, _) -> BY_AGE.compare(known, change) > 0 ? known : change);
        if (change.holder.equals(link.self())) ownNewest.put(path, change.entry());
        pending.computeIfAbsent(path, _ -> new ArrayList<>())
                .add(change.own.getChange().getBefore());
    }

    /** Whether the present state of the path is this copy's own, and the newest writer has not seen it. */
    synchronized boolean replacesUnseen(String path) {
        FileEntry present = index.entry(path);
        FileEntry own = ownNewest.get(path);
        return own != null
                && Entries.haveSameContent(own, present)
                && pending.getOrDefault(path, List.of()).stream()
                        .noneMatch(old -> Entries.haveSameContent(old, present));
    }

    private boolean isHere(Offered change) {
        FileEntry present = index.entry(change.entry().getPath());
        return change.holder.equals(link.self())
                || (Entries.haveSameContent(change.entry(), present)
                        && change.entry().getPermissions() == present.getPermissions());
    }

    /** Returns why a file did not arrive. */
    synchronized Optional<String> apply(FolderPull.LocalCheck check) throws IOException {
        pending.keySet().removeIf(path -> isHere(newestOf(path)));
        List<FileEntry> due =
                pending.keySet().stream().map(path -> newestOf(path).entry()).toList();
        Optional<String> missed = Optional.empty();
        for (List<FileEntry> batch : Entries.inOrder(due).stream()
                .gather(Gatherers.windowFixed(Drafts.MAX_FILES))
                .toList()) {
            Optional<String> ofBatch = applyBatch(batch, check);
            if (ofBatch.isPresent()) missed = ofBatch;
        }
        return missed;
    }

    private Optional<String> applyBatch(List<FileEntry> batch, FolderPull.LocalCheck check) throws IOException {
        Optional<String> missed = Optional.empty();
        try (var fetched = new Drafts(drafts, _ -> {})) {
            fetched.fetch(
                    batch.stream()
                            .filter(entry -> entry.getKind() == FileKind.FILE)
                            .toList(),
                    file -> List.of(link.fetcherOf(newestOf(file.getPath()).holder)));
            for (FileEntry entry : batch) {
                if (entry.getKind() == FileKind.FILE && fetched.of(entry).isEmpty())
                    missed = Optional.of(entry.getPath() + " did not arrive from the node that has written it: "
                            + fetched.lastMiss());
                else if (!writer.isBehindLink(entry.getPath()) && check.admits(entry)) {
                    index.put(writer.write(entry, fetched.of(entry)));
                    pending.remove(entry.getPath());
                }
            }
        }
        return missed;
    }

    private Offered newestOf(String path) {
        return Objects.requireNonNull(newest.get(path));
    }
}
