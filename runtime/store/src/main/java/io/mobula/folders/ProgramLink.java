package io.mobula.folders;

import com.google.protobuf.ByteString;
import io.mobula.api.Mobula;
import io.mobula.code.BlobFetcher;
import io.mobula.core.id.ProcessId;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.FileReply;
import java.io.IOException;
import java.util.List;

/** An executor's way to its program, and to the program's other executors. Thread safety: any thread. */
public interface ProgramLink {
    ProcessId program();

    /** Repeats the question until it is answered, or until the program has ended. */
    ByteString exchange(ByteString question) throws IOException;

    BlobFetcher fetcherOf(ProcessId process);

    boolean hasEnded();

    ProcessId self();

    /** Lets a thread outside a task ask the copies. */
    default void withSession(Mobula session, Runnable work) {
        work.run();
    }

    /** Whether this thread works for a task or an actor, as {@link #askCopies} needs. */
    boolean canAskCopies();

    /** Calls {@link FileClient#answerPeer} on each node, which starts an executor if it has none. */
    List<byte[]> askCopies(byte[] question) throws IOException;

    default FileReply ask(FileQuestion.Builder question) throws IOException {
        FileReply reply = FileReply.parseFrom(exchange(question.build().toByteString()));
        if (reply.hasFailure()) throw new IOException(reply.getFailure());
        return reply;
    }
}
