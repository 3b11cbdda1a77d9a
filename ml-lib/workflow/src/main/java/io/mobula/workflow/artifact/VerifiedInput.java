package io.mobula.workflow.artifact;

import io.mobula.run.log.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Hashes all bytes of a stream, even those that its reader skips or leaves. Closing it does not close that stream. */
public final class VerifiedInput extends InputStream {
    private final InputStream source;
    private final MessageDigest digest = Digests.newSha256();
    private boolean failed;

    public VerifiedInput(InputStream source) {
        this.source = source;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        failed = true;
        if (Thread.currentThread().isInterrupted())
            throw new InterruptedIOException("The reading of an artifact was interrupted");
        int count = source.read(bytes, offset, length);
        failed = false;
        if (count > 0) digest.update(bytes, offset, count);
        return count;
    }

    /** Whether damage explains the failure of a reader. After a failure of the source, the rest cannot be trusted. */
    public boolean explains(Exception failure, String sha256) {
        try {
            return !failed && !hasHash(sha256);
        } catch (IOException | RuntimeException unreadable) {
            failure.addSuppressed(unreadable);
            return false;
        }
    }

    /** Reads the rest, and compares the hash. Call it once. */
    public boolean hasHash(String sha256) throws IOException {
        transferTo(OutputStream.nullOutputStream());
        return HexFormat.of().formatHex(digest.digest()).equals(sha256);
    }
}
