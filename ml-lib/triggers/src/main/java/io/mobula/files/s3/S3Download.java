package io.mobula.files.s3;

import io.mobula.files.Location;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Optional;

/** Reads one version of an object. If the connection breaks, it asks for the rest of that version. */
final class S3Download extends InputStream {
    private final S3Http http;
    private final Location file;
    private Optional<String> version;
    private long position;
    private InputStream body = nullInputStream();
    private boolean hasEnded;

    private S3Download(S3Http http, Location file, Optional<String> version, long offset) {
        this.http = http;
        this.file = file;
        this.version = version;
        this.position = offset;
    }

    /** Empty if the object is gone, or has another version than the given one. */
    static Optional<InputStream> open(S3Http http, Location file, Optional<String> version, long offset)
            throws IOException {
        var download = new S3Download(http, file, version, offset);
        return download.connect() ? Optional.of(download) : Optional.empty();
    }

    private boolean connect() throws IOException {
        var headers = new HashMap<String, String>();
        version.ifPresent(tag -> headers.put("If-Match", tag));
        if (position > 0) headers.put("Range", "bytes=" + position + "-");
        HttpResponse<InputStream> answer;
        try {
            answer = http.open(S3Request.of("GET", file, headers));
        } catch (S3Refusal refusal) {
            if (refusal.status == 416) return true; // the position is the end
            if (refusal.status == 412 || refusal.isMissingFile()) return false;
            throw refusal;
        }
        body = new TimedBody(answer.body(), S3Http.TIME_LIMIT);
        if (position > 0 && answer.statusCode() != 206) {
            body.close();
            throw new IOException("the server has sent the whole file. It must support the header Range");
        }
        version = version.or(() -> answer.headers().firstValue("ETag"));
        return true;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        return S3FileSystem.explained("read " + file, () -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    int count = body.read(bytes, from, length);
                    hasEnded = count < 0;
                    position += Math.max(0, count);
                    return count;
                } catch (IOException broken) {
                    body.close();
                    if (hasEnded
                            || version.isEmpty()
                            || attempt >= http.server().attempts()) throw broken;
                    S3Http.pause(attempt, broken);
                    if (!connect()) throw new IOException("it was replaced or deleted meanwhile. Read it again");
                }
            }
        });
    }

    /** Unpacking gzip goes on to the next member only if bytes are available. */
    @Override
    public int available() {
        return hasEnded ? 0 : 1;
    }

    /** The rest of the object is not downloaded. */
    @Override
    public void close() throws IOException {
        hasEnded = true;
        body.close();
    }
}
