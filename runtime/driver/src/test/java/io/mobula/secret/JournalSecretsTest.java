package io.mobula.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Secrets;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.SecretStore;
import io.mobula.api.spi.Transaction;
import io.mobula.call.Token;
import io.mobula.journal.FolderJournal;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalSecretsTest {
    @TempDir
    private Path folder;

    private FolderJournal journal;

    @BeforeEach
    void open() {
        journal = FolderJournal.open(folder.resolve("journal"));
    }

    /** Other tests of this JVM expect a process that has read no secret. */
    @AfterEach
    void closeAndForgetSecrets() throws ReflectiveOperationException {
        journal.close();
        Field mask = SecretMask.class.getDeclaredField("ofProcess");
        mask.setAccessible(true);
        mask.set(null, SecretMask.NONE);
    }

    private SecretStore with(String token) {
        return new JournalSecrets(journal, new KeySource.ClusterToken(Token.of(token)));
    }

    private static ErrorCode failure(Secrets secrets, String name) {
        return assertThrows(ValueException.class, () -> secrets.read(name)).code();
    }

    @Test
    void setsReplacesListsAndRemoves() {
        Secrets secrets = with("token");
        secrets.set("db", "first");
        String largest = "ä".repeat(SecretStore.MOST_VALUE_BYTES / 2);
        List<Secrets.Entry> entries = List.of(secrets.set("api", largest), secrets.set("db", "second"));

        assertEquals(entries, secrets.list());
        assertEquals(largest, secrets.read("api").reveal());
        assertEquals("second", secrets.read("db").reveal());
        assertEquals("secret db", secrets.read("db").toString());
        assertTrue(secrets.remove("db"));
        assertFalse(secrets.remove("db"));
        assertEquals(ErrorCode.SECRET_UNKNOWN, failure(secrets, "db"));
    }

    @Test
    void opensTheFirstStoredFormat() {
        byte[] stored = HexFormat.of()
                .parseHex(
                        "01b414aaba0a3f6cfe00000000000003e8070707070707070707070707305ad8f686697a644b550b7fda33777469f6ced0aec481");
        assertEquals(Optional.of("hunter2"), new SecretCipher(Token.of("token")).decrypt("db", stored));
        assertEquals(Instant.ofEpochMilli(1_000), SecretCipher.changed(stored));
    }

    @Test
    void noticesEveryChangedByteAndAValueUnderAnotherName() {
        var cipher = new SecretCipher(Token.of("token"));
        byte[] stored = cipher.encrypt("db", "hunter2", Instant.EPOCH);
        for (int i = 0; i < stored.length; i++) {
            byte[] changed = stored.clone();
            changed[i] ^= 1;
            assertEquals(Optional.empty(), cipher.decrypt("db", changed), "byte " + i);
        }
        journal.write(new Transaction().setHeader("secret/other", stored).setHeader("secret/cut", new byte[3]))
                .join();
        assertEquals(ErrorCode.SECRET_UNREADABLE, failure(with("token"), "other"));
        assertEquals(ErrorCode.SECRET_UNREADABLE, failure(with("token"), "cut"));
    }

    @Test
    void aNewTokenReadsSecretsAfterTheyWereEncryptedAgain() {
        Secrets.Entry entry = with("old").set("db", "hunter2");
        SecretStore secrets = with("new");
        assertEquals(ErrorCode.SECRET_UNREADABLE, failure(secrets, "db"));
        assertFalse(secrets.list().getFirst().readable());

        assertEquals(List.of(), secrets.reencrypt("wrong"));
        assertEquals(List.of("db"), secrets.reencrypt("old"));
        assertEquals(List.of(), secrets.reencrypt("old"));

        assertEquals("hunter2", secrets.read("db").reveal());
        assertEquals(List.of(entry), secrets.list());
        assertEquals(ErrorCode.SECRET_UNREADABLE, failure(with("old"), "db"));
    }

    @Test
    void refusesInputPastItsLimits() {
        Secrets secrets = with("token");
        for (String name : List.of("", "a/b", "-a", "a b", "a".repeat(129)))
            assertThrows(IllegalArgumentException.class, () -> secrets.set(name, "hunter2"), name);
        for (String value : List.of("", "abc", "ab\ncd", "abcd\0", "abcd\ud800", "ä".repeat(16_385)))
            assertThrows(IllegalArgumentException.class, () -> secrets.set("db", value));

        var full = new Transaction();
        for (int i = 0; i < JournalSecrets.MOST_SECRETS; i++) full.setHeader("secret/s" + i, new byte[1]);
        journal.write(full).join();
        assertThrows(IllegalArgumentException.class, () -> secrets.set("db", "hunter2"));
        assertTrue(secrets.set("s7", "hunter2").readable());
    }

    @Test
    void theKeyFileIsPrivateAndMadeForTheFirstSecret() throws IOException {
        Path file = folder.resolve("secrets.key");
        Secrets secrets = new JournalSecrets(journal, new KeyFile(file));
        assertEquals(List.of(), secrets.list());
        assertFalse(Files.exists(file));

        secrets.set("db", "hunter2");
        secrets.set("api", "hunter3");

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals("hunter2", secrets.read("db").reveal());
        Files.delete(file);
        assertEquals(ErrorCode.SECRET_UNREADABLE, failure(secrets, "db"));
    }

    @Test
    void aSecretOfTheLastReleaseOpensAlsoWithTheRecordsOfALaterOne() {
        byte[] header = HexFormat.of()
                .parseHex(
                        "01b414aaba0a3f6cfe000001a2c4e20103d341f7fe028c62448f8e3c48f45dd14d9c220b0cd63dafa2ea15d3efc6699b665a6245");
        journal.write(new Transaction().setHeader("secret/db", header).append("secret/db", new byte[] {1, 2, 3}))
                .join();
        assertEquals("hunter2", with("token").read("db").reveal());
        assertEquals(
                List.of(new Secrets.Entry("db", Instant.ofEpochMilli(0x1a2c4e20103L), true)),
                with("token").list());

        assertEquals(List.of("db"), with("new").reencrypt("token"));
        with("new").set("db", "hunter3");
        assertEquals(1, journal.find("secret/db").orElseThrow().records());
    }
}
