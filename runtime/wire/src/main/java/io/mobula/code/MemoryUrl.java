package io.mobula.code;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import org.jspecify.annotations.Nullable;

/** Makes URLs for class files that exist only in memory. */
final class MemoryUrl extends URLStreamHandler {
    private final byte[] content;

    private MemoryUrl(byte[] content) {
        this.content = content;
    }

    /** Null if no URL can have this path. */
    static @Nullable URL of(String scheme, String path, byte[] content) {
        try {
            return URL.of(new URI(scheme, null, "/" + path, null), new MemoryUrl(content));
        } catch (URISyntaxException | MalformedURLException notAName) {
            return null;
        }
    }

    @Override
    protected URLConnection openConnection(URL address) {
        return new URLConnection(address) {
            @Override
            public void connect() {}

            @Override
            public InputStream getInputStream() {
                return new ByteArrayInputStream(content);
            }
        };
    }
}
