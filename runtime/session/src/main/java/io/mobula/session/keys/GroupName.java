package io.mobula.session.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.PrintableText;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.zip.CRC32C;

/** The name of some actors by key within a project, and the names of their streams and shards. These are stored. */
record GroupName(String namespace, String name) {
    /** The beginning of the streams of definitions. */
    static final String DEFINITIONS = "keys/";

    private static final String SHARDS = "key-shards/";

    static GroupName ofDefinition(String stream) {
        String[] path = stream.substring(DEFINITIONS.length()).split("/", 2);
        return new GroupName(URLDecoder.decode(path[0], UTF_8), URLDecoder.decode(path[1], UTF_8));
    }

    /** The beginning of the streams of all shards. */
    String shardStreams() {
        return SHARDS + path() + "/";
    }

    String definitionStream() {
        return DEFINITIONS + path();
    }

    String ownerStream(int shard) {
        return shardStreams() + shard + "/owner";
    }

    String entriesStream(int shard) {
        return shardStreams() + shard + "/entries";
    }

    /** The directory spreads actors whose names differ only after this prefix. */
    String shardPrefix(String version) {
        return path() + "@" + version + "#";
    }

    private String path() {
        return URLEncoder.encode(namespace, UTF_8) + "/" + URLEncoder.encode(name, UTF_8);
    }

    /** The same in every process and release. */
    static int shardOf(String key, int shards) {
        var checksum = new CRC32C();
        checksum.update(key.getBytes(UTF_8));
        // The product mixes the bits, because the checksum of similar keys differs in a regular way.
        long mixed = (checksum.getValue() * 0x9e3779b97f4a7c15L) >>> 32;
        return (int) ((mixed * shards) >>> 32);
    }

    String describe(String key) {
        return "key '" + PrintableText.of(key) + "' of " + PrintableText.of(name);
    }

    @Override
    public String toString() {
        return "actors by key '" + PrintableText.of(name) + "' of namespace '" + PrintableText.of(namespace) + "'";
    }
}
