package io.mobula.workflow.file.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a folder so that all checkouts of its repository agree: {@code git:example.org/data/flows/daily}. Outside a
 * repository the name is {@code folder:} and the path. It reads git's files itself, because an image for CI may lack git.
 */
public final class Places {
    /** Set if the working folder is an unpacked upload, whose own path means nothing. */
    private static final String UPLOAD_VARIABLE = "MOBULA_UPLOAD";

    /** Begins the places of all uploads, whoever has sent them. */
    public static final String UPLOAD = "upload:";

    private static final Pattern ORIGIN =
            Pattern.compile("(?m)^\\s*\\[remote \"origin\"][^\\[]*?^\\s*url\\s*=\\s*\"?(.+?)\"?\\s*$");

    /** The host and the path of a URL, or of {@code user@host:path}. The rest may hold a password. */
    private static final Pattern REMOTE =
            Pattern.compile("(?:[\\w+]+://(?:.*@)?([^/]+?)(?::\\d+)?/|(?:[^/]*@)?([^/:]+):/?)([^?#]*).*");

    private static final int MAX_LOCAL_CLONES = 8;

    private Places() {}

    /** @param folder an absolute path */
    public static String of(Path folder) {
        Path root = upToRoot(folder).getLast();
        if (Files.exists(root.resolve(".git")))
            return below("git:" + repository(root, MAX_LOCAL_CLONES), root.relativize(folder));
        return isUpload(root) ? below(UPLOAD, root.relativize(folder)) : "folder:" + folder;
    }

    public static String below(String place, Path relative) {
        return relative.toString().isEmpty() ? place : place + "/" + relative;
    }

    /** The folder and those above it, as far as the root of its repository or upload. */
    static List<Path> upToRoot(Path folder) {
        var all = new ArrayList<Path>();
        for (Path next = folder; next != null; next = next.getParent()) {
            all.add(next);
            if (isUpload(next) || Files.exists(next.resolve(".git"))) break;
        }
        return all;
    }

    /** The absolute path without links. */
    public static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.toAbsolutePath().normalize();
        }
    }

    /** An absolute path as the user would write it. */
    public static Path shown(Path path) {
        Path working = workingFolder();
        return path.startsWith(working) && !path.equals(working) ? working.relativize(path) : path;
    }

    /** No constant, because an executor moves to the folder of each program. */
    private static Path workingFolder() {
        return Path.of("").toAbsolutePath();
    }

    private static boolean isUpload(Path folder) {
        return folder.equals(workingFolder()) && System.getenv(UPLOAD_VARIABLE) != null;
    }

    /** A clone of a folder has the name of that folder's repository. */
    private static String repository(Path root, int clonesLeft) {
        Path git = gitFolder(root);
        Matcher origin = ORIGIN.matcher(text(git.resolve("config")).orElse(""));
        if (clonesLeft == 0 || !origin.find()) return withoutSuffix(git.toString());
        String url = origin.group(1).replaceFirst("^file://", "");
        Matcher remote = REMOTE.matcher(url);
        if (!remote.matches()) return repository(root.resolve(url), clonesLeft - 1);
        String host = Objects.requireNonNullElse(remote.group(1), remote.group(2));
        return withoutSuffix(host + "/" + remote.group(3)).toLowerCase(Locale.ROOT);
    }

    /** In a worktree or a submodule, {@code .git} is a file that names the folder. A bare repository has none. */
    private static Path gitFolder(Path root) {
        Path entry = root.resolve(".git");
        Path own = text(entry)
                .map(line -> root.resolve(line.replaceFirst("^gitdir: *", "")))
                .orElse(Files.exists(entry) ? entry : root);
        return real(text(own.resolve("commondir")).map(own::resolve).orElse(own));
    }

    private static String withoutSuffix(String name) {
        return name.replaceFirst("(/?\\.git)?/*$", "");
    }

    private static Optional<String> text(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? Optional.of(new String(Files.readAllBytes(file), UTF_8).strip())
                    : Optional.empty();
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not read " + file + " to name the source: " + failure, failure);
        }
    }
}
