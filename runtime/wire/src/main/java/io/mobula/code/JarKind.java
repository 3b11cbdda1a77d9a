package io.mobula.code;

import java.io.IOException;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.zip.ZipFile;

/** The role of a jar in a class path. It is remembered, so that a program need not open its libraries at each start. */
enum JarKind {
    /** Is shipped as it is. */
    PLAIN,
    /** Belongs to Mobula itself ({@link OwnCode}). */
    OWN,
    /** Contains other jars, or names them in its manifest. */
    WITH_OTHERS;

    /** The number in the file's name must change with the rules in {@link #read}, because all releases share the folder. */
    private static final FileFacts KNOWN = FileFacts.ofThisUser("jar-kinds-3", JarKind::isName);

    static JarKind of(Path jar) {
        try {
            return valueOf(KNOWN.of(jar, file -> read(file).name()));
        } catch (IOException notAJar) {
            return PLAIN;
        }
    }

    private static boolean isName(String text) {
        for (JarKind kind : values()) if (kind.name().equals(text)) return true;
        return false;
    }

    private static JarKind read(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            if (NestedJars.areIn(zip)
                    || MainAttributes.find(zip, Attributes.Name.CLASS_PATH).isPresent()) return WITH_OTHERS;
        }
        return OwnCode.is(jar) ? OWN : PLAIN;
    }
}
