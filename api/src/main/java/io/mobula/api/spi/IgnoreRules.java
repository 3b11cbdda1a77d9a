package io.mobula.api.spi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Decides which entries of one folder travel to other machines. Every way to start work asks these rules, and the
 * runtime implements them.
 *
 * <p>Thread safety: any thread.
 */
public abstract class IgnoreRules {
    public static final String OWN_FILE = ".mobulaignore";

    private static final List<String> MARKS_OF_ENVIRONMENTS = List.of("pyvenv.cfg", "conda-meta");

    public enum Verdict {
        TRAVELS,
        /** Git ignores it, or it is a well-known file of secrets or a cache. The work's own such files come back. */
        NEEDS_CONSENT,
        /** It travels in neither direction. */
        EXCLUDED
    }

    /** The runtime's service. */
    public interface Reader {
        IgnoreRules above(Path project) throws IOException;
    }

    private static final class Installed {
        static final Reader READER = ServiceLookup.find(Reader.class);
    }

    protected IgnoreRules() {}

    /** The rules around a project. Call {@link #within} with the project to judge its entries. */
    public static IgnoreRules above(Path project) throws IOException {
        return Installed.READER.above(project);
    }

    /** Whether the folder is an environment or a cluster's own. No rule sends such a folder. */
    public static boolean neverTravels(Path folder) {
        return MARKS_OF_ENVIRONMENTS.stream().map(folder::resolve).anyMatch(Files::exists) || isClusterFolder(folder);
    }

    protected static boolean isClusterFolder(Path folder) {
        return Files.exists(folder.resolve("cluster.conf")) && Files.exists(folder.resolve("token"));
    }

    /**
     * The rules for the entries of a folder, which must itself be an entry of the present folder.
     *
     * @throws IOException also if its {@code .mobulaignore} is not in UTF-8
     */
    public abstract IgnoreRules within(Path folder) throws IOException;

    /** The same rules, but nothing needs consent. */
    public abstract IgnoreRules withoutGit();

    /** Judges a direct entry of the folder, which need not exist. */
    public abstract Verdict judge(Path entry, boolean isFolder);

    /** Whether a line of {@code .mobulaignore} spells the entry's name to send it, as {@code !/data/} does. */
    public abstract boolean isSentByName(Path entry, boolean isFolder);

    public final boolean ignoresFolder(Path folder) {
        return judge(folder, true) != Verdict.TRAVELS;
    }

    public final boolean ignoresFile(Path file) {
        return judge(file, false) != Verdict.TRAVELS;
    }
}
