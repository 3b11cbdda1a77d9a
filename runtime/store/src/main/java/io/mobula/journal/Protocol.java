package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Projects;
import io.mobula.api.spi.SavedValue;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The kinds of message between a {@link ClusterJournal} and a {@link JournalServer}. The numbers never change. Each
 * request gets one answer with its id, in any order.
 */
final class Protocol {
    /** Asks whether the node can answer reads. */
    static final int PROBE = 1;
    /** Asks whether the node leads the journal, and has the journal created if there is none. */
    static final int PROBE_LEADER = 2;

    static final int WRITE = 3;
    static final int WATCH = 4;
    static final int FIND = 5;
    static final int LIST = 6;
    static final int READ = 7;

    static final int CHANGES = 9;
    /** One page of the kept files that a node must store, unless the client's fingerprint of them is current. */
    static final int KEPT_SHARE = 10;
    /** The kept files among some hashes, and the journal's release stamp. */
    static final int KEPT_AMONG = 11;

    /** Like FIND for a project's stream in the registry, but answers with the bytes that the project stores. */
    static final int STORED = 12;

    /** Like STORED with files, but answers with the reason if the project may not keep them. */
    static final int ROOM = 13;

    /** Reports the bytes that the sender has moved to disk, and asks for more. Answers like ROOM. */
    static final int SPILLED = 14;

    /** Makes the {@link JournalExport} with an id, and lists its files. */
    static final int EXPORT = 20;

    /** A part of an exported file. */
    static final int EXPORT_READ = 21;

    static final int EXPORT_END = 22;

    /** Asks for the first page of files. */
    static final SavedValue.File BEFORE_ALL_FILES = new SavedValue.File("", 0);

    /**
     * FIND, LIST, READ and CHANGES begin with the number of a transaction that the answer must reflect. This value asks for the
     * newest one.
     */
    static final long NEWEST = Long.MAX_VALUE;

    /** The request has succeeded. Followed by the result, and the number of the journal's last transaction. */
    static final int DONE = 64;
    /** The client must send all its open requests to another node. Followed by the reason, and possibly by the names of the nodes with replicas. */
    static final int ASK_ELSEWHERE = 65;
    /** The journal is damaged. Followed by the error message. */
    static final int DAMAGED = 66;
    /** The node does not understand the request. Followed by the error message. */
    static final int INVALID = 67;

    /** The client may not do this. Followed by the name of an error code and the message. */
    static final int DENIED = 68;

    private Protocol() {}

    static boolean needsLeader(int kind) {
        return kind == WRITE || kind == WATCH || kind == EXPORT;
    }

    static ProjectName getProject(ByteBuffer in) {
        String registryStream = Encoder.getText(in);
        if (!registryStream.startsWith(Projects.PREFIX))
            throw new IllegalArgumentException(registryStream + " is no project");
        return new ProjectName(registryStream.substring(Projects.PREFIX.length()));
    }

    static void putStreams(List<Journal.Stream> streams, Encoder out) {
        out.putList(streams, stream -> {
            out.putText(stream.name());
            out.putLong(stream.version());
            out.putBytes(stream.header());
            out.putLong(stream.records());
            out.putLong(stream.sizeBytes());
        });
    }

    static void putChanges(Journal.Changes changes, Encoder out) {
        putStreams(changes.changed(), out);
        out.putInt(changes.streams());
        out.putList(changes.last().stream().toList(), out::putText);
        out.putLong(changes.lastTransaction());
    }

    static Journal.Changes getChanges(ByteBuffer in) {
        return new Journal.Changes(
                getStreams(in),
                in.getInt(),
                Encoder.getList(in, Encoder::getText).stream().findFirst(),
                in.getLong());
    }

    static List<Journal.Stream> getStreams(ByteBuffer in) {
        return Encoder.getList(
                in,
                _ -> new Journal.Stream(
                        Encoder.getText(in), in.getLong(), Encoder.getBytes(in), in.getLong(), in.getLong()));
    }
}
