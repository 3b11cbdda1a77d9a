package io.mobula.folders;

import io.mobula.folders.proto.Change;
import io.mobula.folders.proto.Commit;
import io.mobula.folders.proto.CommitResult;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.FileReply;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The authority of a folder while its program runs (FILE-1). */
final class RunningProgram extends ProgramFolder implements FolderAuthority {
    private final ProgramLink link;
    private final EndedProgram successor;
    private final Predicate<String> isOpenLog;
    private long commits;

    /** @param isOpenLog tells the files that are not saved, because each result would save them anew */
    RunningProgram(ProgramLink link, FolderIndex copy, EndedProgram successor, Predicate<String> isOpenLog) {
        super(link, FileQuestion.getDefaultInstance(), copy);
        this.link = link;
        this.successor = successor;
        this.isOpenLog = isOpenLog;
    }

    /** Lasting work also saves its changes, because the program may die before the other copies have fetched them. */
    @Override
    public Outcome commit(List<Change> changes) throws IOException {
        FileReply reply = link.ask(FileQuestion.newBuilder()
                .setCommit(Commit.newBuilder().setNumber(++commits).addAllChanges(changes)));
        CommitResult result = reply.getCommitted();
        long version = reply.getVersion();
        if (result.getHasLastingWork()) {
            var left = new HashSet<>(result.getUnreadList());
            left.addAll(result.getSkippedList());
            left.addAll(result.getRefusedList());
            SavedChanges.Result saved = successor.saveDelivered(
                    changes.stream()
                            .filter(one -> !isOpenLog.test(one.getAfter().getPath())
                                    && !SqliteFiles.isUnchanged(one)
                                    && !left.contains(one.getAfter().getPath()))
                            .toList(),
                    version);
            // Other copies may have read the journal already.
            if (link.hasEnded()) version = EndedProgram.FIRST_VERSION + saved.transaction();
        }
        return new Outcome(
                version,
                Set.copyOf(result.getUnreadList()),
                Set.copyOf(result.getRefusedList()),
                result.getConflictsList().stream().findFirst());
    }
}
