package io.mobula.secret;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.AtomicFile;
import io.mobula.call.Token;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;

/** The key of embedded programs: random text in a file that only its owner can read. */
public record KeyFile(Path file) implements KeySource {
    private static final int KEY_BYTES = 32;

    public KeyFile {
        file = file.toAbsolutePath();
    }

    @Override
    public Optional<Token> find() {
        try {
            String text = Files.readString(file).strip();
            if (text.isEmpty()) throw new IOException("the file is empty");
            return Optional.of(Token.of(text));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    @Override
    public Token findOrCreate() {
        Optional<Token> known = find();
        if (known.isPresent()) return known.get();
        try {
            create();
        } catch (FileAlreadyExistsException raced) {
            // Another program was faster, and its key counts.
        } catch (IOException e) {
            throw unusable(e);
        }
        return find().orElseThrow(() -> unusable(new NoSuchFileException(file.toString())));
    }

    /** Links a finished draft into place. Unlike a move, a link never replaces the key of another program. */
    private void create() throws IOException {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        Path folder = Files.createDirectories(file.getParent());
        Path draft = Files.createTempFile(folder, "key", ".new"); // has mode 0600
        try {
            Files.writeString(draft, Base64.getEncoder().encodeToString(key) + "\n", StandardOpenOption.SYNC);
            Files.createLink(file, draft);
        } finally {
            Files.delete(draft);
        }
        AtomicFile.force(folder);
    }

    @Override
    public String remedy() {
        return "Restore the key file " + file;
    }

    @Override
    public String options() {
        return " --local";
    }

    private ValueException unusable(IOException cause) {
        return new ValueException(
                ErrorCode.SECRET_UNREADABLE,
                "The key file %s cannot be used: %s. Fix the cause, or set MOBULA_DIR to another folder"
                        .formatted(file, cause),
                cause);
    }
}
