package io.mobula.ignore;

import io.mobula.api.spi.PrintableText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads {@code .mobulaignore} and {@code .mobulaproject}. A line that was silently misread could send a private file. */
public final class RuleFile {
    private RuleFile() {}

    /** Accepts a byte order mark and the line ends of Windows. Fails unless the file is in UTF-8. */
    public static List<String> lines(Path file) throws IOException {
        try {
            String text = Files.readString(file);
            // Without its byte order mark, UTF-16 passes for UTF-8 with many zeros.
            if (text.indexOf('\0') >= 0) throw new CharacterCodingException();
            return withoutMark(text).lines().toList();
        } catch (CharacterCodingException otherEncoding) {
            throw new IOException(
                    PrintableText.of(file + " is not in UTF-8. Save it with that encoding"), otherEncoding);
        }
    }

    static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
