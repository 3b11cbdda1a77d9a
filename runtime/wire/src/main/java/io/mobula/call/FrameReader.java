package io.mobula.call;

import java.nio.ByteBuffer;

/**
 * Splits the received bytes of a connection into frames. Bytes may be added while the handler still uses a frame: they
 * are queued for a session whose writer has to read (SES-3).
 *
 * <p>Pure: no IO. Thread safety: only the thread that holds the session's reading role.
 */
final class FrameReader {
    private static final int INITIAL = 128 * 1024;
    private static final int MIN_SPACE = 16 * 1024;

    /** The largest read into a buffer on the heap. The JDK copies it through equally much memory outside the heap. */
    private static final int HEAP_SLICE = 256 * 1024;

    private final SessionLimits limits;
    private ByteBuffer buffer = ByteBuffer.allocateDirect(INITIAL);
    private ByteBuffer view = buffer.duplicate();
    private int parsed;
    private int end;
    private boolean handedOut;
    private long sequence;
    private long acknowledged;

    FrameReader(SessionLimits limits) {
        this.limits = limits;
    }

    /** The buffer for new bytes; call {@link #filled} after reading into it. */
    ByteBuffer space() throws FrameInvalidException {
        if (buffer.capacity() - end < MIN_SPACE) makeRoom();
        int limit = buffer.isDirect() ? buffer.capacity() : Math.min(buffer.capacity(), end + HEAP_SLICE);
        return buffer.limit(limit).position(end);
    }

    void filled() {
        end = buffer.position();
    }

    private void makeRoom() throws FrameInvalidException {
        int kept = end - parsed;
        buffer.limit(end).position(parsed);
        // The handler's frame lies in this buffer, so its bytes must not move.
        if (!handedOut && kept <= buffer.capacity() / 2) {
            buffer.compact();
        } else {
            if (kept > limits.maxBufferedBytes())
                throw new FrameInvalidException("the peer sent " + kept + " bytes beyond what was acknowledged");
            ByteBuffer larger =
                    ByteBuffer.allocate((int) Math.min(Integer.MAX_VALUE - 8, Math.max(INITIAL, 2L * kept)));
            replace(larger.put(buffer));
        }
        parsed = 0;
        end = kept;
    }

    private void replace(ByteBuffer other) {
        buffer = other;
        view = other.duplicate();
    }

    /** Moves to the next complete frame. The buffer last returned by {@link #body} becomes invalid. */
    boolean next() throws FrameInvalidException {
        handedOut = false;
        if (!hasFrame()) {
            if (parsed == end) empty();
            return false;
        }
        int length = buffer.getInt(parsed);
        sequence = buffer.getLong(parsed + Integer.BYTES);
        acknowledged = buffer.getLong(parsed + Integer.BYTES + Long.BYTES);
        view.limit(parsed + Integer.BYTES + length).position(parsed + Outbound.HEADER);
        parsed += Integer.BYTES + length;
        handedOut = true;
        return true;
    }

    private void empty() {
        parsed = 0;
        end = 0;
        if (buffer.capacity() > INITIAL) replace(ByteBuffer.allocateDirect(INITIAL));
    }

    /** Whether a complete frame is available. */
    boolean hasFrame() throws FrameInvalidException {
        int available = end - parsed;
        if (available < Integer.BYTES) return false;
        int length = buffer.getInt(parsed);
        int least = Outbound.HEADER - Integer.BYTES;
        if (length < least || length - least > limits.maxFrameBytes())
            throw new FrameInvalidException("a frame announces " + Integer.toUnsignedString(length) + " bytes, where "
                    + least + " to " + ((long) limits.maxFrameBytes() + least) + " are allowed");
        return available - Integer.BYTES >= length;
    }

    /** Whether the next frame is complete and is only an acknowledgement. */
    boolean hasSignOfLife() throws FrameInvalidException {
        return hasFrame()
                && buffer.getInt(parsed) == Outbound.HEADER - Integer.BYTES
                && buffer.getLong(parsed + Integer.BYTES) == 0;
    }

    /** Whether all received bytes were parsed. */
    boolean isEmpty() {
        return parsed == end;
    }

    long sequence() {
        return sequence;
    }

    long acknowledged() {
        return acknowledged;
    }

    /** The bytes of the present frame, valid until {@link #next}. */
    ByteBuffer body() {
        return view;
    }
}
