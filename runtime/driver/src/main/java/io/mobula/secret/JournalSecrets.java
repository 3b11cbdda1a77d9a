package io.mobula.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Secret;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.Transaction;
import io.mobula.call.Token;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;

/**
 * Stores each secret as the header of the stream {@code secret/NAME}. Values are encrypted and decrypted in this process,
 * so the journal and its connections never see them.
 */
public final class JournalSecrets implements ProjectSecrets {
    static final int MOST_SECRETS = 1_000;

    private static final String PREFIX = "secret/";
    /** The keys of values that were encrypted before the token was replaced, each stored like a secret. */
    private static final String EARLIER_KEYS = "value-key/";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private final Journal journal;
    private final KeySource keys;

    public JournalSecrets(Journal journal, KeySource keys) {
        this.journal = journal;
        this.keys = keys;
    }

    /** The secrets of a project of a cluster. */
    public static JournalSecrets of(Journal whole, Token clusterToken, ProjectName project) {
        return new JournalSecrets(ProjectJournal.of(whole, project), new KeySource.ClusterToken(clusterToken, project));
    }

    /** Whether a stream of a project holds a secret or a key. */
    public static boolean isSecret(String stream) {
        return stream.startsWith(PREFIX) || stream.startsWith(EARLIER_KEYS);
    }

    @Override
    public Secret read(String name) {
        return new DecryptedSecret(name, decrypt(name));
    }

    String decrypt(String name) {
        byte[] stored = journal.find(streamOf(name))
                .orElseThrow(() -> new ValueException(
                        ErrorCode.SECRET_UNKNOWN,
                        "There is no secret %s. Store it with `mobula secret set %s%s`"
                                .formatted(name, name, keys.options()),
                        null))
                .header();
        return cipher().flatMap(cipher -> cipher.decrypt(name, stored))
                .orElseThrow(() -> new ValueException(
                        ErrorCode.SECRET_UNREADABLE,
                        "The secret %s cannot be decrypted: it has another key, or was damaged. %s, or set the secret again"
                                .formatted(name, keys.remedy()),
                        null));
    }

    @Override
    public List<Entry> list() {
        Optional<SecretCipher> cipher = cipher();
        return streams(PREFIX).stream()
                .map(stream -> new Entry(
                        nameOf(stream),
                        SecretCipher.changed(stream.header()),
                        cipher.filter(key -> key.hasEncrypted(stream.header())).isPresent()))
                .toList();
    }

    @Override
    public Entry set(String name, String value) {
        String stream = streamOf(name);
        check(value);
        if (journal.find(stream).isEmpty() && streams(PREFIX).size() >= MOST_SECRETS)
            throw new IllegalArgumentException(
                    "There are already %,d secrets, which is the limit. Remove one first".formatted(MOST_SECRETS));
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        byte[] stored = new SecretCipher(keys.findOrCreate()).encrypt(name, value, now);
        var _ = commit(new Transaction().setHeader(stream, stored));
        return new Entry(name, now, true);
    }

    @Override
    public boolean remove(String name) {
        String stream = streamOf(name);
        return journal.find(stream).isPresent() && commit(new Transaction().delete(stream));
    }

    @Override
    public List<String> reencrypt(String earlierKey) {
        var earlier = new SecretCipher(keys.earlier(earlierKey));
        var current = new SecretCipher(keys.findOrCreate());
        var values = ValueCipher.of(keys.earlier(earlierKey));
        String id = HexFormat.of().toHexDigits(values.keyId());
        var _ = commit(
                new Transaction().setHeader(EARLIER_KEYS + id, current.encrypt(id, values.keyText(), Instant.now())));
        var _ = reencrypt(EARLIER_KEYS, earlier, current);
        return reencrypt(PREFIX, earlier, current);
    }

    private List<String> reencrypt(String prefix, SecretCipher earlier, SecretCipher current) {
        var names = new ArrayList<String>();
        for (Journal.Stream stream : streams(prefix)) {
            String name = nameOf(stream);
            Optional<String> value = earlier.decrypt(name, stream.header());
            if (value.isEmpty() || current.hasEncrypted(stream.header())) continue;
            byte[] stored = current.encrypt(name, value.get(), SecretCipher.changed(stream.header()));
            // If the version differs, the secret was set or removed meanwhile, and that change counts.
            if (commit(new Transaction().expect(stream.name(), stream.version()).setHeader(stream.name(), stored)))
                names.add(name);
        }
        return names;
    }

    @Override
    public String valueKey() {
        return ValueCipher.of(keys.findOrCreate()).keyText();
    }

    @Override
    public String valueKey(long keyId) {
        String id = HexFormat.of().toHexDigits(keyId);
        return keys.find()
                .map(ValueCipher::of)
                .filter(current -> current.keyId() == keyId)
                .map(ValueCipher::keyText)
                .or(() -> journal.find(EARLIER_KEYS + id)
                        .flatMap(stream -> cipher().flatMap(cipher -> cipher.decrypt(id, stream.header()))))
                .orElseThrow(() -> new ValueException(
                        ErrorCode.SECRET_UNREADABLE,
                        "A value contains a secret, and was encrypted with another key. " + keys.remedy(),
                        null));
    }

    private Optional<SecretCipher> cipher() {
        return keys.find().map(SecretCipher::new);
    }

    private List<Journal.Stream> streams(String prefix) {
        var all = new ArrayList<Journal.Stream>();
        for (var page = journal.list(prefix, "");
                !page.isEmpty();
                page = journal.list(prefix, page.getLast().name())) all.addAll(page);
        return all;
    }

    /** Returns false if an expected version differed. */
    private boolean commit(Transaction transaction) {
        try {
            return journal.write(transaction).get().isPresent();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException known ? known : new IllegalStateException(failed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(
                    ErrorCode.WAIT_INTERRUPTED,
                    "The change of a secret was interrupted, and may still take effect. Repeat it",
                    e);
        }
    }

    /** The message leaves the name out, because the caller may have passed a value by mistake. */
    private static String streamOf(String name) {
        if (NAME.matcher(name).matches()) return PREFIX + name;
        throw new IllegalArgumentException(
                "The name of a secret has up to 128 letters, digits, '.', '_' and '-', and begins with a letter or a digit");
    }

    private static String nameOf(Journal.Stream stream) {
        return stream.name().substring(stream.name().indexOf('/') + 1);
    }

    static void check(String value) {
        if (value.length() > MOST_VALUE_BYTES || value.getBytes(UTF_8).length > MOST_VALUE_BYTES)
            throw new IllegalArgumentException(
                    "The value of a secret may have at most %d KiB. Store a key to the data instead"
                            .formatted(MOST_VALUE_BYTES >> 10));
        if (value.indexOf('\0') >= 0 || !UTF_8.newEncoder().canEncode(value))
            throw new IllegalArgumentException("The value of a secret must be text. Encode binary data with Base64");
        if (SecretMask.maskedLines(value).isEmpty())
            throw new IllegalArgumentException(
                    "The value of a secret needs a line of at least %d characters, because shorter text cannot be masked in logs"
                            .formatted(SecretMask.LEAST_CHARS));
    }
}
