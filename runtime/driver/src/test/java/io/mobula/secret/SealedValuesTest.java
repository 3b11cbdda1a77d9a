package io.mobula.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.ValueOutline;
import io.mobula.code.Blob;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealedValuesTest {
    private static final String SECRET = "canary-7";
    private static final ValueOutline.Limits LIMITS = new ValueOutline.Limits(10, 100, 8);

    @TempDir
    private Path folder;

    private Mobula mobula;
    private RunStorage storage;

    @BeforeEach
    void open() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        storage = RunStorage.of(mobula);
        SecretMask.addToProcess(SECRET);
    }

    @AfterEach
    void close() throws ReflectiveOperationException {
        mobula.close();
        forgetSecrets();
    }

    private static void forgetSecrets() throws ReflectiveOperationException {
        Field mask = SecretMask.class.getDeclaredField("ofProcess");
        mask.setAccessible(true);
        mask.set(null, SecretMask.NONE);
    }

    private Object load(SavedValue value) {
        return Objects.requireNonNull(storage.load(value, getClass().getClassLoader()));
    }

    private void assertHidden(SavedValue saved) throws IOException {
        assertFalse(new String(saved.bytes(), ISO_8859_1).contains(SECRET));
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList())
                assertFalse(Files.readString(file, ISO_8859_1).contains(SECRET), file.toString());
        }
    }

    @Test
    void aValueWithoutASecretIsSavedAsUsual() {
        for (String text : List.of("small", "large".repeat(10_000)))
            assertEquals(storage.save(text, "it"), storage.saveSealed(text, "it"));
    }

    @Test
    void aSecretIsFoundAtAnyPlaceInAValueOfAnySize() throws IOException {
        for (int before : List.of(0, SavedValue.MOST_INLINE_BYTES - 20, 50_000, Blob.PIECE_BYTES - 9)) {
            String text = "x".repeat(before) + SECRET;
            SavedValue saved = storage.saveSealed(text, "it");
            assertHidden(saved);
            assertEquals(saved, storage.saveSealed(text, "it"));
            assertTrue(storage.claim(saved));
            assertEquals(text, load(saved));
        }
        assertNotEquals(storage.save("€" + SECRET, "it"), storage.saveSealed("€" + SECRET, "it"));
    }

    @Test
    void theValueOfARefStaysEncryptedWhenItIsSavedAgain() throws IOException {
        String text = SECRET.repeat(10_000);
        Object loaded = load(storage.saveSealed(List.of(mobula.put(text)), "it"));
        SavedValue again = storage.saveSealed(loaded, "it");
        assertHidden(again);
        assertEquals(text, ((ObjectRef<?>) ((List<?>) load(again)).getFirst()).get());
    }

    @Test
    void aReaderThatNeverReadTheSecretMasksIt() throws ReflectiveOperationException {
        SavedValue saved = storage.saveSealed(List.of("key " + SECRET, SECRET.getBytes(ISO_8859_1)), "it");
        forgetSecrets();
        assertEquals(
                List.of("key ***", "… 8 items, hidden because the value contains a secret"),
                storage.outline(saved, LIMITS).data());
        assertEquals("***", storage.secretsIn(saved).apply(SECRET));
        assertTrue(SecretMask.ofProcess().isEmpty());
        assertArrayEquals(SECRET.getBytes(ISO_8859_1), (byte[]) ((List<?>) load(saved)).getLast());
        assertEquals("***", SecretMask.ofProcess().apply(SECRET));
    }

    @Test
    void valuesOfEarlierKeysOpenAfterARekey() throws IOException {
        SavedValue saved = storage.saveSealed(SECRET, "it");
        for (String next : List.of("second", "third")) {
            String earlier = Files.readString(folder.resolve("secrets.key")).strip();
            Files.writeString(folder.resolve("secrets.key"), next);
            assertEquals(
                    ErrorCode.SECRET_UNREADABLE,
                    assertThrows(ValueException.class, () -> load(saved)).code());
            assertFalse(storage.outline(saved, LIMITS).isComplete());
            assertEquals(List.of(), storage.secrets().reencrypt(earlier));
            assertEquals(SECRET, load(saved));
        }
    }

    @Test
    void aChangedValueIsRefused() {
        byte[] bytes = storage.saveSealed(SECRET, "it").bytes();
        bytes[bytes.length / 2] ^= 1;
        assertEquals(
                ErrorCode.VALUE_CORRUPT,
                assertThrows(ValueException.class, () -> load(new SavedValue(bytes, List.of())))
                        .code());
    }

    @Test
    void theStoredFormStaysReadable() throws IOException {
        Files.writeString(folder.resolve("secrets.key"), "key");
        String stored =
                "AAABwYxM0vs1veKxmBS9G7m+jLnUZ+BqEsET7iCeAq4JD8+CnvUcOUsuUcbDRCidAwU79pWRkipaNw15vIR21tulrdMdB9sSsxOIyJ3J";
        assertEquals(
                stored,
                Base64.getEncoder()
                        .encodeToString(storage.saveSealed(SECRET, "it").bytes()));
        assertEquals(SECRET, load(new SavedValue(Base64.getDecoder().decode(stored), List.of())));
    }
}
