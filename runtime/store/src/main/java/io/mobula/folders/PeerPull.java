package io.mobula.folders;

import io.mobula.api.spi.PrintableText;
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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/** Brings the changes of the other copies into one copy, after the program's end (FILE-6). Thread safety: any thread. */
final class PeerPull {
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

    private final Set<String> toldConflicts = new HashSet<>();

    PeerPull(ProgramLink link, FolderIndex index, Path drafts) {
        this.link = link;
        this.index = index;
        this.drafts = drafts;
        writer = new FolderWriter(index);
    }

    /** Reads the new entries of all logs, also of this copy's own. */
    void list(PeerQuestion.Builder question) throws IOException {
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
        newest.merge(path, change, (known, _) -> known.own.getVersion() > change.own.getVersion() ? known : change);
        pending.computeIfAbsent(path, _ -> new ArrayList<>())
                .add(change.own.getChange().getBefore());
    }

    /** Returns why a file did not arrive. A path that was changed in two copies keeps its state here. */
    synchronized Optional<String> apply(FolderPull.LocalCheck check, Consumer<String> conflicts) throws IOException {
        var due = new ArrayList<FileEntry>();
        for (String path : List.copyOf(pending.keySet())) {
            Offered change = newestOf(path);
            FileEntry present = index.entry(path);
            if (change.holder.equals(link.self())
                    || (Entries.haveSameContent(change.entry(), present)
                            && change.entry().getPermissions() == present.getPermissions())) pending.remove(path);
            else if (pending.getOrDefault(path, List.of()).stream()
                    .anyMatch(old -> Entries.haveSameContent(old, present))) due.add(change.entry());
            else if (pending.remove(path) != null && toldConflicts.add(path))
                conflicts.accept(
                        PrintableText.of(
                                "Work on two nodes has changed " + path
                                        + " after the end of its program. Each keeps its version for `mobula fetch`. Give each task a file of its own"));
        }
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
