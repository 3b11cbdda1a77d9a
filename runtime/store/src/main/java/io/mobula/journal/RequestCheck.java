package io.mobula.journal;

import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.Transaction;
import io.mobula.journal.JournalGuard.Use;
import io.mobula.journal.MessageChannel.Message;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Shows the names in a request to a guard. A kind of request that is not listed here counts as one about the whole journal. */
final class RequestCheck {
    /** No such stream exists. The right to write it is the right to report a project's objects. */
    private static final String OBJECTS = "objects";

    private RequestCheck() {}

    @SuppressWarnings("ReferenceEquality") // saves decoding each batch twice
    static void check(Message request, JournalGuard guard) {
        if (guard == JournalGuard.NONE) return;
        var in = ByteBuffer.wrap(request.body());
        switch (request.kind()) {
            case Protocol.PROBE, Protocol.PROBE_LEADER -> {}
            case Protocol.WRITE ->
                WriteBatch.decode(Encoder.getBytes(in)).transactions().stream()
                        .flatMap(Optional::stream)
                        .flatMap(transaction -> transaction.parts().stream())
                        .forEach(part ->
                                guard.check(part instanceof Transaction.Expect ? Use.READ : Use.WRITE, part.stream()));
            case Protocol.WATCH -> guard.check(Use.WATCH, Encoder.getText(in));
            case Protocol.FIND, Protocol.READ, Protocol.CHANGES, Protocol.STORED, Protocol.ROOM ->
                guard.check(Use.READ, Encoder.getText(in.position(Long.BYTES)));
            case Protocol.SPILLED ->
                guard.check(Use.WRITE, ProjectJournal.prefix(Protocol.getProject(in.position(Long.BYTES))) + OBJECTS);
            case Protocol.LIST -> guard.check(Use.LIST, Encoder.getText(in.position(Long.BYTES)));
            default -> guard.check(Use.MANAGE, "");
        }
    }
}
