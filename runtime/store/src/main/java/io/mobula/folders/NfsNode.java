package io.mobula.folders;

import io.mobula.folders.proto.Change;
import io.mobula.folders.proto.Commit;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.FileReply;
import io.mobula.folders.proto.ListRequest;
import io.mobula.wire.FileVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** The side of {@link NfsFolders} in an executor that works in place, while its program runs. Thread safety: any thread. */
final class NfsNode implements AutoCloseable {
    private final ProgramLink link;
    private final FileVersions versions;
    private final NfsFolders folders;
    private final Set<String> unreported = new HashSet<>();
    private long position;
    private volatile long version = -1;
    private volatile long publishedNews;

    NfsNode(ProgramLink link, FileVersions versions, Path root) throws IOException {
        this.link = link;
        this.versions = versions;
        folders = new NfsFolders(root);
    }

    /** Returns when the program sees the names that this machine has changed. */
    void publish() {
        if (folders.watch.news() > publishedNews) run(this::report);
    }

    private void report() throws IOException {
        long news = folders.watch.news();
        unreported.addAll(folders.takeChanged());
        Commit.Builder commit = Commit.newBuilder();
        unreported.forEach(path -> commit.addChanges(Change.newBuilder().setAfter(Entries.of(path, FileKind.FOLDER))));
        if (!unreported.isEmpty()) {
            var _ = ask(FileQuestion.newBuilder().setCommit(commit));
        }
        unreported.clear();
        publishedNews = news;
    }

    boolean lacks(long wanted) {
        return wanted > version && !link.hasEnded();
    }

    /** Returns when this machine sees the names of that version. */
    void await(long wanted) {
        if (lacks(wanted))
            run(() -> {
                if (lacks(wanted)) renew();
            });
    }

    private void renew() throws IOException {
        FileReply reply =
                ask(FileQuestion.newBuilder().setList(ListRequest.newBuilder().setAfter(position)));
        folders.renew(reply.getPage().getEntriesList().stream()
                .map(FileEntry::getPath)
                .toList());
        position = reply.getPage().getPosition();
        version = reply.getVersion();
    }

    private FileReply ask(FileQuestion.Builder question) throws IOException {
        FileReply reply = link.ask(question.setOtherFolder(NfsFolders.SUBJECT));
        versions.heard(link.program(), reply.getVersion());
        return reply;
    }

    private synchronized void run(FolderThread.Work work) {
        try {
            if (!link.hasEnded()) work.run();
        } catch (IOException failure) {
            if (!link.hasEnded()) throw FileFailures.notSent(failure);
        }
    }

    @Override
    public void close() {
        folders.close();
    }
}
