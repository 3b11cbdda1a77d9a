package io.mobula.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.SecretMask;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The encrypted part of a sealed value.
 *
 * @param plain the value as it would be saved without encryption
 * @param storedNames the hash of each encrypted file by the hash of its plain bytes
 * @param secrets the values of the secrets within it, so that a reader can mask them even after they were replaced
 */
record Envelope(SavedValue plain, Map<String, String> storedNames, List<String> secrets) {
    List<SavedValue.File> storedFiles() {
        return plain.files().stream()
                .map(file -> new SavedValue.File(storedName(file), file.sizeBytes()))
                .toList();
    }

    private String storedName(SavedValue.File file) {
        return storedNames.getOrDefault(file.sha256(), file.sha256());
    }

    SecretMask mask() {
        SecretMask mask = SecretMask.NONE;
        for (String secret : secrets) mask = mask.and(secret);
        return mask;
    }

    /** Each number has eight bytes, and each text or array follows its length. */
    byte[] toBytes() {
        var out = new ByteArrayOutputStream();
        write(out, plain.bytes());
        write(out, plain.files().size());
        for (SavedValue.File file : plain.files()) {
            write(out, file.sha256().getBytes(UTF_8));
            write(out, file.sizeBytes());
            write(out, storedName(file).getBytes(UTF_8));
        }
        write(out, secrets.size());
        for (String secret : secrets) write(out, secret.getBytes(UTF_8));
        return out.toByteArray();
    }

    static Envelope read(byte[] bytes) {
        var in = ByteBuffer.wrap(bytes);
        byte[] value = array(in);
        var files = new ArrayList<SavedValue.File>();
        var storedNames = new HashMap<String, String>();
        for (long left = in.getLong(); left > 0; left--) {
            var file = new SavedValue.File(new String(array(in), UTF_8), in.getLong());
            files.add(file);
            String stored = new String(array(in), UTF_8);
            if (!stored.equals(file.sha256())) storedNames.put(file.sha256(), stored);
        }
        var secrets = new ArrayList<String>();
        for (long left = in.getLong(); left > 0; left--) secrets.add(new String(array(in), UTF_8));
        return new Envelope(new SavedValue(value, files), storedNames, secrets);
    }

    private static void write(ByteArrayOutputStream out, long number) {
        out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    private static void write(ByteArrayOutputStream out, byte[] bytes) {
        write(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static byte[] array(ByteBuffer in) {
        byte[] bytes = new byte[Math.toIntExact(in.getLong())];
        in.get(bytes);
        return bytes;
    }
}
