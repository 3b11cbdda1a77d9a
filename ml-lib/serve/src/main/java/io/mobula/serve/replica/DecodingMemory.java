package io.mobula.serve.replica;

import io.mobula.serve.http.HeaderValue;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import java.util.concurrent.Semaphore;

/**
 * Limits the heap that decoded JSON inputs take in this process. Requests beyond the limit wait until others have ended.
 *
 * <p>Thread safety: all methods from any thread.
 */
public final class DecodingMemory {
    /** The limit that all replicas of a job share in this process: half of the heap. */
    public static final DecodingMemory OF_PROCESS =
            new DecodingMemory(Runtime.getRuntime().maxMemory() / 2);

    /** Requests with at most this much JSON take no share and never wait: the number of concurrent calls already limits their memory. */
    private static final int SMALL_BYTES = 256 << 10;

    private static final int PERMIT_BYTES = 1 << 10;

    private final int all;
    private final Semaphore free;

    /** The memory reserved for a request. Close it when the input is no longer needed. */
    public interface Share extends AutoCloseable {
        @Override
        void close();
    }

    DecodingMemory(long bytes) {
        all = Math.clamp(bytes / PERMIT_BYTES, 1, Integer.MAX_VALUE);
        free = new Semaphore(all, true);
    }

    /** Whether an input of this size fits into the memory when no other request uses it. */
    public boolean canHold(long decodedBytes) {
        return decodedBytes / PERMIT_BYTES <= all;
    }

    /** Reserves memory, and waits until that much is free. A request for more than the limit reserves all of it. */
    public Share take(long decodedBytes) throws InterruptedException {
        int permits = (int) Math.min(decodedBytes / PERMIT_BYTES, all);
        if (permits == 0) return () -> {};
        free.acquire(permits);
        return () -> free.release(permits);
    }

    /** Estimates the heap that the input of a route takes. A body that is not JSON is at most copied. */
    public static long decodedBytes(RouteKey route, RouteRequest request) {
        int length = request.body().length;
        if (length <= SMALL_BYTES) return 0;
        boolean isJson = request.contentType()
                .map(type -> HeaderValue.parse(type).isJson())
                .orElse(route.kind() != RouteKey.Kind.MEDIA);
        return isJson ? decodedBytes(request.body(), length) : 2L * length;
    }

    /**
     * Estimates the heap that JSON takes after decoding: 4 bytes for each character of a string and 24 for each value. Returns 0 for small requests.
     *
     * @param length the length of the JSON, which begins at the start of the array
     */
    public static long decodedBytes(byte[] json, int length) {
        if (length <= SMALL_BYTES) return 0;
        long characters = 0;
        long values = 0;
        boolean inString = false;
        for (int i = 0; i < length; i++) {
            byte c = json[i];
            if (inString) {
                characters++;
                if (c == '\\') i++;
                else if (c == '"') inString = false;
            } else if (c == '"') {
                inString = true;
            } else if (c == ',' || c == '[' || c == '{') {
                values++;
            }
        }
        return 4 * characters + 24 * values;
    }
}
