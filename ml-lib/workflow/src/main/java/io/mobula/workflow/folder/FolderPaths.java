package io.mobula.workflow.folder;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.ShortText;
import java.util.ArrayList;
import java.util.List;

/** The rules for the paths in a snapshot. Methods throw {@link IllegalArgumentException} for a wrong path. */
public final class FolderPaths {
    private static final int MAX_CHARS = 4_000;

    private FolderPaths() {}

    @CanIgnoreReturnValue
    public static String check(String path) {
        if (path.length() > MAX_CHARS)
            throw refusal(ShortText.of(path, 100), "it has more than " + MAX_CHARS + " characters");
        if (path.startsWith("/")) throw refusal(path, "it is absolute. Leave out the first slash");
        if (path.indexOf('\\') >= 0 || !PrintableText.of(path).equals(path))
            throw refusal(path, "it has a backslash or a control character. Rename the file");
        for (String name : path.split("/", -1))
            if (name.isEmpty() || name.equals(".") || name.equals(".."))
                throw refusal(path, "it has an empty name, '.' or '..'. Write it like images/a.png");
        return path;
    }

    /** The beginning of the paths in this folder. The empty text is the top folder. */
    public static String prefix(String folder) {
        if (folder.isEmpty()) return "";
        return check(folder.length() > 1 && folder.endsWith("/") ? folder.substring(0, folder.length() - 1) : folder)
                + "/";
    }

    /** The folders above a path, without a slash at the end, the outermost first. */
    public static List<String> parents(String path) {
        var parents = new ArrayList<String>();
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1))
            parents.add(path.substring(0, slash));
        return parents;
    }

    static IllegalArgumentException refusal(String path, String why) {
        return new IllegalArgumentException(
                "'" + PrintableText.of(path) + "' cannot be a path in a versioned folder: " + why);
    }
}
