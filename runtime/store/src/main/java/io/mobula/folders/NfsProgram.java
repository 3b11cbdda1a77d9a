package io.mobula.folders;

import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.ListPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;

/** The program's side of {@link NfsFolders}: it passes the reports of each machine on to the others. Thread safety: any thread. */
final class NfsProgram implements AutoCloseable {
    private final NfsFolders folders;
    private final AtomicLong reports = new AtomicLong();

    /** The position of each folder's last change, in rising order. */
    private final SequencedMap<String, Long> positions = new LinkedHashMap<>();

    private long position;

    NfsProgram(Path root) throws IOException {
        folders = new NfsFolders(root);
    }

    /** A number that has grown if anything may have changed. */
    long news() {
        return folders.watch.news() + reports.get();
    }

    /** Takes the report of a commit, or lists the folders that have changed after a position. */
    synchronized ListPage answer(FileQuestion question) throws IOException {
        ListPage.Builder page = ListPage.newBuilder();
        if (question.hasCommit()) {
            List<String> reported = question.getCommit().getChangesList().stream()
                    .map(change -> change.getAfter().getPath())
                    .toList();
            for (String path : reported) if (!path.isEmpty()) Entries.check(Entries.absent(path));
            folders.renew(reported);
            announce(reported);
            reports.incrementAndGet();
            return page.build();
        }
        announce(folders.takeChanged());
        for (Map.Entry<String, Long> change : positions.reversed().entrySet()) {
            if (change.getValue() <= question.getList().getAfter()) break;
            page.addEntries(Entries.of(change.getKey(), FileKind.FOLDER));
        }
        return page.setPosition(position).build();
    }

    private void announce(Collection<String> paths) {
        for (String path : paths) positions.putLast(path, ++position);
    }

    @Override
    public void close() {
        folders.close();
    }
}
