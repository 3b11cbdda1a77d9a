package io.mobula.data.file;

import io.mobula.data.Schema;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;

/** Packs the files of a text format with gzip. */
public record Gzipped(FileFormat plain) implements FileFormat {
    private static final int BUFFER_BYTES = 1 << 16;

    /** Packs if the name of the output ends with {@code .gz}. */
    public static FileFormat ifNamed(String folder, FileFormat plain) {
        return folder.matches("(?is).*\\.gz/*") ? new Gzipped(plain) : plain;
    }

    @Override
    public String extension() {
        return plain.extension() + ".gz";
    }

    @Override
    public void check(Schema schema) {
        plain.check(schema);
    }

    @Override
    public long write(Session session, Relation rows, Path file) throws IOException {
        Path text = session.newFile(plain.extension());
        long count = plain.write(session, rows, text);
        try (OutputStream out = Files.newOutputStream(file);
                var packed = new GZIPOutputStream(out, BUFFER_BYTES)) {
            Files.copy(text, packed);
        } catch (IOException e) {
            throw Session.cannotWrite(file, e);
        }
        return count;
    }
}
