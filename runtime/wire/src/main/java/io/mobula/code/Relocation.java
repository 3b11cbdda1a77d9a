package io.mobula.code;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.util.List;

/**
 * Moves libraries to other packages by rewriting class files, as the shade plugin of Maven does. A job can then load two
 * versions of one library.
 *
 * @param folders the top packages of the libraries, such as {@code io/netty/}
 */
record Relocation(List<String> folders) {
    /** The new names are the old ones with this prefix. */
    static final String FOLDER = "io/mobula/supplied/";

    private static final String PACKAGE = FOLDER.replace('/', '.');

    /** All names of a class file are texts in its constant pool, so the rest is copied. */
    byte[] apply(byte[] classFile) {
        var out = new ByteArrayOutputStream(classFile.length);
        int copied = 0;
        for (var texts = new PoolTexts(classFile); texts.next(); ) {
            out.write(classFile, copied, texts.start() - Short.BYTES - copied);
            // This charset keeps all bytes, and the names are ASCII.
            String text = rename(new String(classFile, texts.start(), texts.length(), ISO_8859_1));
            out.write(text.length() >> Byte.SIZE);
            out.write(text.length());
            out.writeBytes(text.getBytes(ISO_8859_1));
            copied = texts.start() + texts.length();
        }
        out.write(classFile, copied, classFile.length - copied);
        return out.toByteArray();
    }

    /** Renames a class, the classes in a descriptor, or a name for {@code Class.forName}. */
    private String rename(String text) {
        String renamed = text;
        for (String folder : folders) {
            if (text.startsWith(folder.replace('/', '.'))) return PACKAGE + text;
            if (text.startsWith(folder)) return FOLDER + text;
            renamed = renamed.replace("L" + folder, "L" + FOLDER + folder);
        }
        return renamed;
    }
}
