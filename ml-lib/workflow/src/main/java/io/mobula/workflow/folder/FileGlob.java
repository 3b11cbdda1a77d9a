package io.mobula.workflow.folder;

import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.FolderFile;
import io.mobula.workflow.spi.Glob;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Divides the files of a snapshot into partitions. The key of each is the path of a file or a folder, or {@link #ALL}. */
public final class FileGlob {
    /** The glob that takes all files together, and the key of that partition. */
    public static final String ALL = "/";

    private final String glob;
    private final Glob matcher;

    /** Throws {@link IllegalArgumentException} for a wrong glob. */
    public FileGlob(String glob) {
        this.glob = glob;
        if (!glob.startsWith("/") || (glob.endsWith("/") && !glob.equals(ALL)))
            throw refusal("it must begin with a slash, and end with a name");
        try {
            this.matcher = Glob.pattern(glob);
        } catch (PatternSyntaxException wrong) {
            throw refusal(wrong.getDescription());
        }
    }

    /** The keys of all partitions of a snapshot. */
    public SortedSet<String> keys(Index input) throws IOException {
        var keys = new TreeSet<String>();
        for (FolderFile file : input.files("", Integer.MAX_VALUE))
            key(file.path()).ifPresent(keys::add);
        return keys;
    }

    /** The partition of a file; empty if it has none. */
    Optional<String> key(String path) {
        if (glob.equals(ALL)) return Optional.of(ALL);
        List<String> folders = glob.contains("**") ? List.of() : FolderPaths.parents(path);
        return Stream.concat(folders.stream(), Stream.of(path))
                .filter(candidate -> matcher.matches("/" + candidate))
                .findFirst();
    }

    private IllegalArgumentException refusal(String why) {
        return new IllegalArgumentException(
                PrintableText.of(
                        "'" + glob + "' cannot be a glob: " + why
                                + ". Use /* for each file or folder at the top, /**/*.png for files at any depth, or / for all together"));
    }
}
