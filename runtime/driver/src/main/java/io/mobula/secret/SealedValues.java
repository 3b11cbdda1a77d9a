package io.mobula.secret;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.SecretMask;
import io.mobula.code.Blob;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Encrypts the saved values that contain a secret, and opens them again.
 *
 * <p>A sealed value begins with two zero bytes, as no other saved value does. The format (1 byte) and the key's id (8)
 * follow, and then the encrypted {@link Envelope}. A large envelope is the value's last file instead. Journals contain
 * these bytes, so the format must stay readable.
 *
 * <p>Thread safety: any thread.
 */
public final class SealedValues {
    private static final byte[] START = {0, 0, 1};
    private static final int HEAD_BYTES = START.length + Long.BYTES;

    /** A saved value without its encryption, and the files from which to read it. */
    public static final class Opened {
        private final Envelope envelope;
        private final DurableValues files;

        private Opened(Envelope envelope, DurableValues files) {
            this.envelope = envelope;
            this.files = files;
        }

        public SavedValue value() {
            return envelope.plain();
        }

        public DurableValues files() {
            return files;
        }

        /** The mask for the secrets within the value. */
        public SecretMask mask() {
            return envelope.mask();
        }

        /** Makes this process mask the secrets within the value, as if it had read them. */
        public void addSecretsToProcess() {
            envelope.secrets().forEach(SecretMask::addToProcess);
        }
    }

    private final DurableValues store;
    private final Supplier<? extends ProjectSecrets> keys;

    public SealedValues(DurableValues store, Supplier<? extends ProjectSecrets> keys) {
        this.store = store;
        this.keys = keys;
    }

    /**
     * Saves a value, encrypted if it contains a secret that this process knows.
     *
     * @param encode encodes the value, and saves its large parts in these files
     */
    public SavedValue save(Function<DurableValues, SavedValue> encode) {
        SecretMask mask = SecretMask.ofProcess();
        if (mask.isEmpty()) return encode.apply(store);
        var storedNames = new HashMap<String, String>();
        var files = new SealedFiles(store, () -> new ValueCipher(keys.get().valueKey()), mask, storedNames);
        SavedValue plain = encode.apply(files);
        var secrets = new TreeSet<>(files.secrets());
        secrets.addAll(mask.valuesIn(plain.bytes()));
        return secrets.isEmpty() ? plain : seal(new Envelope(plain, storedNames, List.copyOf(secrets)));
    }

    /** Like {@link #save}, for the bytes of a value without files. The result has no files either, whatever its size. */
    public byte[] saveInline(byte[] plain) {
        SecretMask mask = SecretMask.ofProcess();
        if (mask.isEmpty()) return plain;
        Set<String> secrets = mask.valuesIn(plain);
        return secrets.isEmpty() ? plain : sealInline(plain, secrets);
    }

    /** Encrypts bytes, also if they contain no secret. */
    public byte[] sealInline(byte[] plain, Set<String> secrets) {
        var cipher = new ValueCipher(keys.get().valueKey());
        var envelope = new Envelope(new SavedValue(plain, List.of()), Map.of(), List.copyOf(secrets));
        return withHead(cipher, cipher.encrypt(envelope.toBytes()));
    }

    private static byte[] withHead(ValueCipher cipher, byte[] inline) {
        return ByteBuffer.allocate(HEAD_BYTES + inline.length)
                .put(START)
                .putLong(cipher.keyId())
                .put(inline)
                .array();
    }

    private SavedValue seal(Envelope envelope) {
        ValueCipher cipher = new ValueCipher(keys.get().valueKey());
        byte[] inline = cipher.encrypt(envelope.toBytes());
        var files = new ArrayList<>(envelope.storedFiles());
        if (inline.length > SavedValue.MOST_INLINE_BYTES) {
            DurableValue file = store.save(new Blob.InSegment(MemorySegment.ofArray(inline)));
            files.add(new SavedValue.File(file.sha256(), file.sizeBytes()));
            inline = new byte[0];
        }
        return new SavedValue(withHead(cipher, inline), files);
    }

    /** Opens any saved value, sealed or not. Throws {@link ValueException} if its key is missing. */
    public Opened open(SavedValue value) {
        byte[] bytes = value.bytes();
        if (bytes.length < HEAD_BYTES || !Arrays.equals(bytes, 0, START.length, START, 0, START.length))
            return new Opened(new Envelope(value, new HashMap<>(), List.of()), store);
        ValueCipher cipher =
                new ValueCipher(keys.get().valueKey(ByteBuffer.wrap(bytes).getLong(START.length)));
        byte[] encrypted = bytes.length > HEAD_BYTES
                ? Arrays.copyOfRange(bytes, HEAD_BYTES, bytes.length)
                : load(value.files().getLast());
        Envelope envelope = cipher.decrypt(encrypted)
                .map(Envelope::read)
                .orElseThrow(() -> new ValueException(
                        ErrorCode.VALUE_CORRUPT,
                        "An encrypted value was damaged. Retry the run from the step that made the value",
                        null));
        return new Opened(envelope, new SealedFiles(store, () -> cipher, SecretMask.NONE, envelope.storedNames()));
    }

    private byte[] load(SavedValue.File file) {
        return store.load(new DurableValue(file.sha256(), file.sizeBytes())).toArray(ValueLayout.JAVA_BYTE);
    }
}
