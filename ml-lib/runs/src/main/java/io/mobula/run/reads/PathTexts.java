package io.mobula.run.reads;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.ProgramFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the paths of data in texts. */
public final class PathTexts {
    private static final int MAX_PATH_CHARS = 1_000;
    private static final int MAX_CODE_CHARS = 100_000;
    private static final String ROOT = "(?:~|\\$HOME|\\$\\{HOME})?/(?!/)";
    /** An absolute path within code or an option: in quotes, or up to the next separator. */
    private static final Pattern IN_CODE = Pattern.compile("(?<=\")" + ROOT + "[^\"\\n]++(?=\")|(?<=')" + ROOT
            + "[^'\\n]++(?=')|(?<=^|[\\s=,:;<>(|&@\"'\\[]|:-|file://|(?:^|\\s)-[a-zA-Z])" + ROOT
            + "(?:\\\\ |[^\\s\"'<>|;&(),`])++");

    private static final Pattern HOME = Pattern.compile("^(~|\\$HOME|\\$\\{HOME})(?=/)");
    /** Comes before a file to which shell code only appends. */
    private static final Pattern APPENDS = Pattern.compile(">>\\s*[\"']?$");
    /** The first name with a wildcard or a variable, and all after it. */
    private static final Pattern COMPUTED = Pattern.compile("/[^/]*[*?\\[{$%].*");
    /** A text such as {@code data/train.csv}. */
    private static final Pattern FILE_NAME = Pattern.compile("[^\\n:\\x00]*\\.[A-Za-z][A-Za-z0-9]{0,9}");
    /** The system's programs and devices, and folders that hold much besides data. */
    private static final Pattern NO_DATA = Pattern.compile(
            "/(proc|sys|dev(?!/shm/)|(usr/)?(s?bin|lib(32|64|exec)?))(/.*)?|/(tmp|var|var/tmp|etc|usr|opt|run|home|root|home/[^/]+)?");

    private static final Set<String> SCRIPTS = Set.of(".sh", ".py", ".R", ".sql", ".pl", ".rb", ".js");

    private PathTexts() {}

    /** The text itself if it is an absolute path, and the absolute paths within it. A log is no data. */
    static List<Path> inCode(String text) {
        if (text.indexOf('/') < 0 || text.length() > MAX_CODE_CHARS) return List.of();
        String whole = withHome(text);
        if (whole.startsWith("/") && new File(whole).exists())
            return absolute(whole).stream().toList();
        Stream<String> inner = IN_CODE.matcher(text)
                .results()
                .filter(found -> !APPENDS.matcher(text)
                        .region(Math.max(0, found.start() - 5), found.start())
                        .find())
                .flatMap(found -> meanings(withHome(found.group())));
        return Stream.concat(Stream.of(whole).filter(PathTexts::isOneWord), inner)
                .flatMap(word -> absolute(word).stream())
                .toList();
    }

    /** A colon may separate paths, and a brace may end a default value of a variable. */
    private static Stream<String> meanings(String word) {
        String path = word.replace("\\ ", " ").replaceFirst("^([^{\\[]*)[}\\]]$", "$1");
        if (new File(path).exists()) return Stream.of(path);
        return Stream.of(path.split(":", 0)).filter(part -> part.startsWith("/"));
    }

    private static String withHome(String text) {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return HOME.matcher(text).replaceFirst(Matcher.quoteReplacement(home));
    }

    static boolean isNamedLikeScript(Path file) {
        return SCRIPTS.contains(FileTree.type(file));
    }

    /** The code in the file, if it is a short script. */
    static Optional<String> script(Path file) {
        boolean isNamedSo = isNamedLikeScript(file);
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_CODE_CHARS) return Optional.empty();
            if ((!isNamedSo && !Files.isExecutable(file)) || ProgramFiles.isPlaceholder(file)) return Optional.empty();
            return Optional.of(new String(Files.readAllBytes(file), UTF_8))
                    .filter(code -> isNamedSo || code.startsWith("#!"));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isOneWord(String text) {
        return text.startsWith("/") && text.chars().noneMatch(letter -> "\n<>|;&:".indexOf(letter) >= 0);
    }

    /** The path that a value names: an absolute one, or the relative one of a file that exists. */
    static Optional<Path> inValue(String text) {
        if (text.length() > MAX_PATH_CHARS) return Optional.empty();
        if (text.startsWith("/") || text.startsWith("~/")) return absolute(withHome(text));
        return isFileName(text) && new File(text).isFile() ? parse(text) : Optional.empty();
    }

    public static boolean isFileName(String text) {
        return FILE_NAME.matcher(text).matches();
    }

    /** The suffix of a file's name, such as {@code .csv}; only the dot if it has none. Stored facts contain it. */
    public static String type(String name) {
        String suffix = name.substring(name.lastIndexOf('.') + 1);
        return name.contains(".") && suffix.matches("[A-Za-z][A-Za-z0-9]{0,9}") ? "." + suffix : ".";
    }

    /** A pattern stands for its folder. */
    private static Optional<Path> absolute(String text) {
        if (text.length() > MAX_PATH_CHARS) return Optional.empty();
        return parse(new File(text).exists() ? text : COMPUTED.matcher(text).replaceFirst("/"));
    }

    public static Optional<Path> parse(String text) {
        try {
            return Optional.of(Path.of(text));
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }

    /** A missing file counts only if its folder exists. Any other text may be the path of a URL, with a password. */
    static boolean mayBeData(Path path) {
        Path full = path.toAbsolutePath().normalize();
        if (NO_DATA.matcher(full.toString()).matches()
                || full.equals(Path.of(System.getProperty("java.io.tmpdir")))
                || full.equals(Path.of("").toAbsolutePath())) return false;
        return Files.exists(full) || (full.getNameCount() > 1 && Files.isDirectory(full.resolveSibling("")));
    }
}
