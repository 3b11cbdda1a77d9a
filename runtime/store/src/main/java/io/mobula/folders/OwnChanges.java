package io.mobula.folders;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.mobula.folders.proto.Change;
import io.mobula.folders.proto.OwnChange;
import io.mobula.folders.proto.PeerQuestion;
import io.mobula.folders.proto.PeerReply;
import io.mobula.wire.CommonProtos;
import io.mobula.wire.FileVersions;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The log of the changes that one job has made in a copy. Other copies read it after the program's end. Thread safety: any thread. */
final class OwnChanges {
    private static final int MAX_PAGE = 10_000;

    private final Path file;
    private final ProgramLink link;
    private final FileVersions versions;
    private long ofProgram;

    /** Continues the log, without the half entry of a killed process. */
    OwnChanges(Path file, ProgramLink link, FileVersions versions) throws IOException {
        this.file = file;
        this.link = link;
        this.versions = versions;
        try (var log = FileChannel.open(file, CREATE, WRITE);
                var in = new BufferedInputStream(Files.newInputStream(file))) {
            long wholeBytes = 0;
            for (Optional<OwnChange> one = next(in); one.isPresent(); one = next(in)) {
                wholeBytes += CodedOutputStream.computeMessageSizeNoTag(one.get());
                if (!one.get().hasChange()) ofProgram = one.get().getVersion();
            }
            log.truncate(wholeBytes);
        }
    }

    private static Optional<OwnChange> next(InputStream in) throws IOException {
        try {
            return Optional.ofNullable(OwnChange.parseDelimitedFrom(in));
        } catch (InvalidProtocolBufferException half) {
            return Optional.empty();
        }
    }

    /** The last version that the copy has got from the program. */
    synchronized long ofProgram() {
        return ofProgram;
    }

    synchronized void reached(long version) throws IOException {
        if (version != ofProgram)
            append(List.of(OwnChange.newBuilder().setVersion(version).build()));
        ofProgram = version;
    }

    synchronized void add(List<Change> changes, long version) throws IOException {
        append(changes.stream()
                .map(one -> OwnChange.newBuilder()
                        .setVersion(version)
                        .setChange(one)
                        .build())
                .toList());
        versions.heard(link.program(), version);
    }

    /** Makes a new version without the program. The clock keeps it above those from before a restart. */
    synchronized void addLate(List<Change> changes) throws IOException {
        add(changes, Math.max(versions.of(link.program()) + 1, System.currentTimeMillis()));
    }

    private void append(List<OwnChange> entries) throws IOException {
        try (var out = new BufferedOutputStream(Files.newOutputStream(file, APPEND))) {
            for (OwnChange entry : entries) entry.writeDelimitedTo(out);
        }
    }

    synchronized PeerReply answer(PeerQuestion question) throws IOException {
        versions.heard(link.program(), question.getKnownVersion());
        PeerReply.Builder reply = PeerReply.newBuilder().setHolder(CommonProtos.process(link.self()));
        long readBytes = question.getReadBytesOrDefault(link.self().toString(), 0);
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            in.skipNBytes(readBytes);
            for (Optional<OwnChange> one = next(in); one.isPresent() && !reply.getHasMore(); one = next(in)) {
                readBytes += CodedOutputStream.computeMessageSizeNoTag(one.get());
                if (one.get().hasChange() && one.get().getVersion() > question.getAfterVersion())
                    reply.addChanges(one.get());
                reply.setHasMore(reply.getChangesCount() == MAX_PAGE);
            }
        }
        return reply.setReadBytes(readBytes).build();
    }
}
