package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The rules of {@code .gitignore} and {@code .mobulaignore} that apply within one folder. The last match decides. */
final class IgnoreRules {
    static final String OWN_FILE = ".mobulaignore";

    static final List<String> ALWAYS = List.of(
            (".git .hg .svn .venv .env .mobula __pycache__ *.pyc .mypy_cache .pytest_cache .ruff_cache .tox .nox"
                            + " .ipynb_checkpoints node_modules .idea .vscode .DS_Store")
                    .split(" "));

    /** The keys and the data of a cluster whose folder is the project's folder. */
    static final List<String> OF_CLUSTER = List.of(
            "/token /secrets.key /tls /nodes /logs /slurm /supervisor.json /supervisor.lock /hosts.json /hosts.address"
                    .split(" "));

    private static final Pattern RANGE = Pattern.compile("(?s)\\[(?:\\[:\\w+:]|.)(?:\\[:\\w+:]|[^]])*]");
    private static final Pattern CLASS_OR_BRACKET = Pattern.compile("\\[(?::(\\w+):])?");

    /**
     * @param base the folder of the rule's file
     * @param isOfGit whether it comes from a {@code .gitignore}
     */
    private record Rule(Path base, Pattern path, boolean onlyFolders, boolean includes, boolean isOfGit) {}

    private final List<Rule> rules;

    private IgnoreRules(List<Rule> rules) {
        this.rules = rules;
    }

    /** The defaults, and the rules of the folders between a project and the top of its Git repository. */
    static IgnoreRules above(Path project) throws IOException {
        IgnoreRules defaults = new IgnoreRules(List.of()).with(project, OWN_FILE, ALWAYS);
        if (isClusterFolder(project)) defaults = defaults.with(project, OWN_FILE, OF_CLUSTER);
        Path top = project;
        while (top != null && !Files.exists(top.resolve(".git"))) top = top.getParent();
        IgnoreRules all = defaults;
        for (Path folder = top; folder != null && !folder.equals(project); ) {
            all = all.within(folder);
            folder = folder.resolve(project.getName(folder.getNameCount()));
            if (all.ignoresFolder(folder)) return defaults; // the project is not part of that repository
        }
        return all;
    }

    static boolean isClusterFolder(Path folder) {
        return Files.exists(folder.resolve("cluster.conf")) && Files.exists(folder.resolve("token"));
    }

    /** These rules and those of the folder's own files. */
    IgnoreRules within(Path folder) throws IOException {
        IgnoreRules all = this;
        for (String name : List.of(".gitignore", OWN_FILE))
            if (Files.isRegularFile(folder.resolve(name))) {
                String text = new String(Files.readAllBytes(folder.resolve(name)), UTF_8);
                all = all.with(folder, name, text.replace("\uFEFF", "").lines().toList());
            }
        return all;
    }

    boolean ignoresFolder(Path folder) {
        return ignores(folder, true);
    }

    boolean ignoresFile(Path file) {
        return ignores(file, false);
    }

    /** Whether only a {@code .gitignore} leaves it out, whose author may not have thought of the nodes. */
    boolean isIgnoredOnlyByGit(Path path) {
        boolean isFolder = Files.isDirectory(path);
        return ignores(path, isFolder)
                && !new IgnoreRules(rules.stream().filter(rule -> !rule.isOfGit).toList()).ignores(path, isFolder);
    }

    private boolean ignores(Path path, boolean isFolder) {
        for (Rule rule : rules.reversed())
            if ((isFolder || !rule.onlyFolders)
                    && path.startsWith(rule.base)
                    && rule.path.matcher(rule.base.relativize(path).toString()).matches()) return !rule.includes;
        return false;
    }

    private IgnoreRules with(Path base, String file, List<String> lines) {
        var all = new ArrayList<>(rules);
        for (String line : lines) {
            if (line.isBlank() || line.startsWith("#")) continue;
            String glob = line.replaceFirst("(?<!\\\\) +$", "").replaceFirst("^!", "");
            boolean onlyFolders = glob.endsWith("/");
            glob = glob.replaceFirst("/$", "");
            String regex = regex(glob.contains("/") ? glob.replaceFirst("^/", "") : "**/" + glob);
            try {
                all.add(new Rule(
                        base,
                        Pattern.compile(regex, Pattern.DOTALL),
                        onlyFolders,
                        line.startsWith("!"),
                        !file.equals(OWN_FILE)));
            } catch (PatternSyntaxException matchesNothing) {
                // Git treats a range such as [z-a], and an unknown class, in the same way.
            }
        }
        return new IgnoreRules(all);
    }

    private static String regex(String glob) {
        var regex = new StringBuilder();
        for (int i = 0; i < glob.length(); i++) {
            char next = glob.charAt(i);
            boolean startsName = i == 0 || glob.charAt(i - 1) == '/';
            Matcher range = RANGE.matcher(glob).region(i, glob.length());
            if (startsName && glob.startsWith("**/", i)) {
                regex.append("(?:.*/)?");
                i += 2;
            } else if (startsName && glob.substring(i).equals("**")) return regex + ".+";
            else if (next == '*') regex.append("[^/]*");
            else if (next == '?') regex.append("[^/]");
            else if (range.lookingAt()) {
                String rest = range.group().substring(1).replaceFirst("^!", "^");
                regex.append("(?!/)[").append(CLASS_OR_BRACKET.matcher(rest).replaceAll(IgnoreRules::withinRange));
                i = range.end() - 1;
            } else {
                char plain = next == '\\' && i + 1 < glob.length() ? glob.charAt(++i) : next;
                regex.append(plain < 128 && !Character.isLetterOrDigit(plain) ? "\\" : "")
                        .append(plain);
            }
        }
        return regex.toString();
    }

    /** Java's name for a class such as {@code [:digit:]}, or else a plain bracket. */
    private static String withinRange(MatchResult found) {
        String name = found.group(1);
        if (name == null) return Matcher.quoteReplacement("\\[");
        String javaName = name.equals("xdigit") ? "XDigit" : Character.toUpperCase(name.charAt(0)) + name.substring(1);
        return Matcher.quoteReplacement("\\p{" + javaName + "}");
    }
}
