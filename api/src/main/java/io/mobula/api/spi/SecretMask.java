package io.mobula.api.spi;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replaces the values of secrets by {@code ***}, also in their usual escapes and encodings. Each line of a value is
 * replaced by itself, because logs put prefixes between lines. Only text that is shown may be masked, never data that a
 * program reads.
 *
 * <p>Cost: in a process that has read no secret, one volatile read. Thread safety: immutable.
 */
public final class SecretMask {
    /** Shorter lines are not replaced, because they also occur in ordinary text. */
    public static final int LEAST_CHARS = 4;

    public static final SecretMask NONE = new SecretMask(Set.of(), List.of());

    /** Result of {@link #match} if the bytes end within a possible secret. */
    static final int UNDECIDED = -1;

    private static volatile SecretMask ofProcess = NONE;

    /** Bytes to replace, and the secret that they reveal. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Form(byte[] bytes, String value) {}

    private final Set<String> values;
    private final List<Form> forms;
    private final List<List<Form>> byFirstByte = new ArrayList<>();

    /** One bit for each pair of bytes with which a form begins. */
    private final long[] beginnings = new long[(1 << Short.SIZE) / Long.SIZE];

    private SecretMask(Set<String> values, List<Form> forms) {
        this.values = values;
        this.forms = forms;
        for (int first = 0; first < 1 << Byte.SIZE; first++) byFirstByte.add(new ArrayList<>());
        for (Form form : forms) {
            byFirstByte.get(Byte.toUnsignedInt(form.bytes[0])).add(form);
            int pair = pair(form.bytes, 0);
            beginnings[pair / Long.SIZE] |= 1L << pair;
        }
    }

    /** The mask for all secrets that this process has read. */
    public static SecretMask ofProcess() {
        return ofProcess;
    }

    /** Adds a value to the mask of this process, until {@link #restoreProcess}. */
    public static synchronized void addToProcess(String value) {
        ofProcess = ofProcess.and(value);
    }

    /** Forgets the secrets of an ended program. Only for a process in which nothing of that program is left. */
    public static synchronized void restoreProcess(SecretMask earlier) {
        ofProcess = earlier;
    }

    /** The lines of a value that are replaced, without the white space around them. */
    public static List<String> maskedLines(String value) {
        return value.lines()
                .map(String::strip)
                .filter(line -> line.length() >= LEAST_CHARS)
                .toList();
    }

    /** A mask that also replaces this value: in UTF-8, in the encoding of standard output, and in those of saved strings. */
    public SecretMask and(String value) {
        if (values.contains(value)) return this;
        Charset printed = Charset.forName(System.getProperty("stdout.encoding", "UTF-8"), UTF_8);
        var encoded = new LinkedHashSet<ByteBuffer>();
        for (String form : SecretForms.of(value)) {
            for (Charset charset : List.of(UTF_8, printed, UTF_16LE))
                encoded.add(ByteBuffer.wrap(form.getBytes(charset)));
            if (form.chars().allMatch(c -> c <= 0xff)) encoded.add(ByteBuffer.wrap(form.getBytes(ISO_8859_1)));
        }
        var allForms = new ArrayList<>(forms);
        for (ByteBuffer bytes : encoded)
            if (bytes.remaining() >= LEAST_CHARS) {
                var form = new Form(new byte[bytes.remaining()], value);
                bytes.get(form.bytes);
                allForms.add(form);
            }
        var allValues = new HashSet<>(values);
        allValues.add(value);
        return new SecretMask(allValues, allForms);
    }

    public boolean isEmpty() {
        return forms.isEmpty();
    }

    public String apply(String text) {
        if (isEmpty()) return text;
        byte[] plain = text.getBytes(UTF_8);
        var masked = new ByteArrayOutputStream(plain.length);
        try (var stream = new MaskedStream(masked, () -> this)) {
            stream.write(plain);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Arrays.equals(plain, masked.toByteArray()) ? text : masked.toString(UTF_8);
    }

    /**
     * The exception itself if it contains no secret, or else a masked copy. The copy has the same class if that can be
     * serialized, and is a {@code RemoteCause} otherwise.
     */
    public Throwable apply(Throwable error) {
        return isEmpty() ? error : new ExceptionMask(this::apply).apply(error);
    }

    /** The values of the secrets that occur in these bytes, in any of their forms. */
    public Set<String> valuesIn(byte[] bytes) {
        var found = new TreeSet<String>();
        for (int at = 0; at < bytes.length - 1; at++) {
            if (!mayBegin(bytes, at)) continue;
            for (Form form : byFirstByte.get(Byte.toUnsignedInt(bytes[at]))) {
                int end = Math.min(at + form.bytes.length, bytes.length);
                if (Arrays.equals(bytes, at, end, form.bytes, 0, form.bytes.length)) found.add(form.value);
            }
        }
        return found;
    }

    /** The length of the longest form. Pieces of data that are searched one by one must overlap by this much. */
    public int longestFormBytes() {
        return forms.stream().mapToInt(form -> form.bytes.length).max().orElse(0);
    }

    /**
     * The length of the longest form that begins at this index: 0 if none does, or {@link #UNDECIDED}.
     *
     * @param last whether no more bytes will follow
     */
    int match(byte[] bytes, int from, boolean last) {
        if (from + 1 < bytes.length && !mayBegin(bytes, from)) return 0;
        int longest = 0;
        for (Form form : byFirstByte.get(Byte.toUnsignedInt(bytes[from]))) {
            int length = Math.min(form.bytes.length, bytes.length - from);
            if (!Arrays.equals(bytes, from, from + length, form.bytes, 0, length)) continue;
            if (length == form.bytes.length) longest = Math.max(longest, length);
            else if (!last) return UNDECIDED;
        }
        return longest;
    }

    private boolean mayBegin(byte[] bytes, int at) {
        int pair = pair(bytes, at);
        return (beginnings[pair / Long.SIZE] & (1L << pair)) != 0;
    }

    private static int pair(byte[] bytes, int at) {
        return Byte.toUnsignedInt(bytes[at]) << Byte.SIZE | Byte.toUnsignedInt(bytes[at + 1]);
    }
}
