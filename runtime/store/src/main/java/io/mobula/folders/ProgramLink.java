package io.mobula.folders;

import com.google.protobuf.ByteString;
import io.mobula.code.BlobFetcher;
import io.mobula.core.id.ProcessId;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.folders.proto.FileReply;
import java.io.IOException;

/** An executor's way to its program, and to the program's other executors. Thread safety: any thread. */
public interface ProgramLink {
    ProcessId program();

    /** Repeats the question until it is answered, or until the program has ended. */
    ByteString exchange(ByteString question) throws IOException;

    BlobFetcher fetcherOf(ProcessId process);

    boolean hasEnded();

    default FileReply ask(FileQuestion.Builder question) throws IOException {
        FileReply reply = FileReply.parseFrom(exchange(question.build().toByteString()));
        if (reply.hasFailure()) throw new IOException(reply.getFailure());
        return reply;
    }
}
