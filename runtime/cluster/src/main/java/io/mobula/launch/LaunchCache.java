package io.mobula.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.AtomicFile;
import io.mobula.code.Sha256;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * Keeps results between the starts of programs, one file for each subject. A file begins with a hash of its result and
 * of the inputs of that result, so a stale or damaged file counts as missing.
 *
 * @param folder empty if the user has no cache folder
 */
record LaunchCache(Optional<Path> folder) {
    private static final int HASH_BYTES = 32;

    /** The age at which a file is deleted. If its program is still in use, the next start writes it again. */
    private static final Duration MAX_AGE = Duration.ofDays(30);

    /** The result that was written for this subject with the same inputs. */
    Optional<byte[]> read(String subject, String inputs) {
        if (folder.isEmpty()) return Optional.empty();
        try {
            byte[] stored = Files.readAllBytes(file(subject));
            byte[] result = Arrays.copyOfRange(stored, Math.min(HASH_BYTES, stored.length), stored.length);
            boolean fits = Arrays.equals(Arrays.copyOf(stored, HASH_BYTES), hash(inputs, result));
            return fits ? Optional.of(result) : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    void write(String subject, String inputs, byte[] result) {
        if (folder.isEmpty()) return;
        try {
            Files.createDirectories(folder.get());
            AtomicFile.shared(file(subject)).withPermissions("rw-------").write(out -> {
                out.write(hash(inputs, result));
                out.write(result);
            });
            deleteOldFiles(folder.get());
        } catch (IOException notKept) {
            // The next start computes the result again.
        }
    }

    private Path file(String subject) {
        return folder.orElseThrow().resolve(Sha256.of(subject.getBytes(UTF_8)));
    }

    private static byte[] hash(String inputs, byte[] result) {
        MessageDigest digest = Sha256.algorithm();
        digest.update(inputs.getBytes(UTF_8));
        return digest.digest(result);
    }

    private static void deleteOldFiles(Path folder) throws IOException {
        Instant oldest = Instant.now().minus(MAX_AGE);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files)
                if (Files.getLastModifiedTime(file).toInstant().isBefore(oldest)) Files.deleteIfExists(file);
        }
    }
}
