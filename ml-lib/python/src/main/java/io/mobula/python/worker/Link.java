package io.mobula.python.worker;

import io.mobula.python.PythonException;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The messages to and from one worker, and the places of the store that it has borrowed. Used by one thread at a time. */
final class Link {
    private static final int MIN_NATIVE_BYTES = 1 << 20;
    private static final byte[] NO_HEAD = {};
    private static final ValueReader HEADS = new ValueReader(List.of());

    private final WorkerSockets sockets;

    /** Pins the places that Python still has a view of, or is filling. Cleared only when the process has ended. */
    private final Map<Long, MemorySegment> loans = new ConcurrentHashMap<>();

    private long nextLoan;

    Link(WorkerSockets sockets) {
        this.sockets = sockets;
    }

    static MemorySegment allocate(long sizeBytes) {
        return sizeBytes < MIN_NATIVE_BYTES
                ? MemorySegment.ofArray(new byte[(int) sizeBytes])
                : Arena.ofAuto().allocate(sizeBytes, 64);
    }

    void send(ValueWriter.Written message, Places places) throws IOException, InterruptedException {
        var described = new ArrayList<Object>(0);
        var copied = new ArrayList<MemorySegment>(0);
        for (MemorySegment blob : message.blobs()) {
            Optional<List<Object>> loan = lend(blob, places);
            described.add(loan.isPresent() ? loan.get() : blob.byteSize());
            if (loan.isEmpty()) copied.add(blob);
        }
        byte[] head = described.isEmpty()
                ? NO_HEAD
                : ValueWriter.write(described, "blobs").json();
        sockets.write(MemorySegment.ofArray(ByteBuffer.allocate(8)
                .putInt(head.length)
                .putInt(message.json().length)
                .array()));
        sockets.write(MemorySegment.ofArray(head));
        sockets.write(MemorySegment.ofArray(message.json()));
        for (MemorySegment blob : copied) sockets.write(blob);
        sockets.flush();
    }

    private Optional<List<Object>> lend(MemorySegment bytes, Places places) {
        if (bytes.byteSize() == 0) return Optional.empty();
        return places.store().placeOf(bytes).map(place -> {
            loans.put(++nextLoan, bytes);
            return List.of(nextLoan, place.file(), place.offset(), bytes.byteSize());
        });
    }

    /** The body of the next message. Answers the requests for room that come before it. */
    List<?> read(Places places) throws IOException, InterruptedException {
        while (true) {
            ByteBuffer sizes = ByteBuffer.wrap(bytes(8));
            byte[] head = bytes(sizes.getInt());
            byte[] json = bytes(sizes.getInt());
            List<?> body = new ValueReader(head.length == 0 ? List.of() : blobs(HEADS.read(head))).read(json);
            if (!body.getFirst().equals("room")) return body;
            Optional<List<Object>> room =
                    places.reserve((Long) body.get(1), (String) body.get(2)).flatMap(place -> lend(place, places));
            send(ValueWriter.write(room.orElse(null), "a place"), places);
        }
    }

    private List<MemorySegment> blobs(List<?> head) throws IOException, InterruptedException {
        var blobs = new ArrayList<MemorySegment>();
        for (Object described : (List<?>) head.getFirst()) {
            if (described instanceof List<?> filled) {
                MemorySegment place = loans.remove(filled.getFirst());
                if (place == null) throw new EOFException("another thread has ended the worker");
                blobs.add(place);
            } else {
                blobs.add(allocate((Long) described));
                sockets.read(blobs.getLast());
            }
        }
        ((List<?>) head.getLast()).forEach(loans::remove);
        return blobs;
    }

    private byte[] bytes(int count) throws IOException, InterruptedException {
        if (count < 0)
            throw new PythonException(
                    PythonException.Code.PYTHON_VALUE_UNFIT,
                    "A value from Python has more than 2 GiB as JSON. Return arrays, or take a PythonValue",
                    null);
        var bytes = new byte[count];
        sockets.read(MemorySegment.ofArray(bytes));
        return bytes;
    }

    /** Any thread may call this, once the process has ended. */
    void endLoans() {
        loans.clear();
    }
}
