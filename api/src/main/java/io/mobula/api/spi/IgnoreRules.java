package io.mobula.api.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The rules of {@code .gitignore} and {@code .mobulaignore} that apply within one folder. The last match decides. */
public final class IgnoreRules {
    public static final String OWN_FILE = ".mobulaignore";

    public static final List<String> ALWAYS = List.of(
            (".git .hg .svn .venv .env .mobula __pycache__ *.pyc .mypy_cache .pytest_cache .ruff_cache .tox .nox"
                            + " .ipynb_checkpoints node_modules .idea .vscode .DS_Store")
                    .split(" "));

    /** The keys and the data of a cluster whose folder is the project's folder. */
    public static final List<String> OF_CLUSTER = List.of(
            "/token /secrets.key /tls /nodes /logs /slurm /supervisor.json /supervisor.lock /hosts.json /hosts.address"
                    .split(" "));

    private static final List<String> MARKS = List.of("pyvenv.cfg", "conda-meta", "CACHEDIR.TAG");

    private static final Pattern RANGE = Pattern.compile("(?s)\\[(?:\\[:\\w+:]|.)(?:\\[:\\w+:]|[^]])*]");
    private static final Pattern CLASS_OR_BRACKET = Pattern.compile("\\[(?::(\\w+):])?");

    /**
     * @param base the folder of the rule's file
     * @param test takes the path from there, or only the name if {@code isForNames}
     * @param isOfGit whether it comes from a {@code .gitignore}
     */
    private record Rule(
            Path base,
            Predicate<String> test,
            boolean isForNames,
            boolean onlyFolders,
            boolean includes,
            boolean isOfGit) {
        boolean matches(Path path, String name) {
            return isForNames
                    ? test.test(name) && path.startsWith(base)
                    : path.startsWith(base) && test.test(base.relativize(path).toString());
        }
    }

    private final List<Rule> rules;
    private final boolean hasExceptions;

    private IgnoreRules(List<Rule> rules) {
        this.rules = rules;
        hasExceptions = rules.stream().anyMatch(Rule::includes);
    }

    /** The defaults, and the rules of the folders between a project and the top of its Git repository. */
    public static IgnoreRules above(Path project) throws IOException {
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

    /** Whether the folder is an environment, a cache or a cluster's own. No rule sends such a folder. */
    public static boolean neverTravels(Path folder) {
        return MARKS.stream().map(folder::resolve).anyMatch(Files::exists) || isClusterFolder(folder);
    }

    private static boolean isClusterFolder(Path folder) {
        return Files.exists(folder.resolve("cluster.conf")) && Files.exists(folder.resolve("token"));
    }

    /** These rules and those of the folder's own files. */
    public IgnoreRules within(Path folder) throws IOException {
        IgnoreRules all = this;
        for (String name : List.of(".gitignore", OWN_FILE))
            if (Files.isRegularFile(folder.resolve(name))) {
                String text = new String(Files.readAllBytes(folder.resolve(name)), UTF_8);
                all = all.with(folder, name, text.replace("\uFEFF", "").lines().toList());
            }
        return all;
    }

    public boolean ignoresFolder(Path folder) {
        return ignores(folder, true);
    }

    public boolean ignoresFile(Path file) {
        return ignores(file, false);
    }

    /** Whether only a {@code .gitignore} leaves it out, whose author may not have thought of the nodes. */
    public boolean isIgnoredOnlyByGit(Path path) {
        boolean isFolder = Files.isDirectory(path);
        return ignores(path, isFolder) && !withoutGit().ignores(path, isFolder);
    }

    /** Whether a rule begins with {@code !}. Otherwise fewer rules never ignore more. */
    public boolean hasExceptions() {
        return hasExceptions;
    }

    public IgnoreRules withoutGit() {
        return new IgnoreRules(rules.stream().filter(rule -> !rule.isOfGit).toList());
    }

    /** These rules, with a default that counts as a line of {@code .gitignore}. */
    public IgnoreRules leavingToGit(String name) {
        var all = new ArrayList<>(rules);
        int index = ALWAYS.indexOf(name);
        all.set(index, new Rule(all.get(index).base, name::equals, true, false, false, true));
        return new IgnoreRules(all);
    }

    private boolean ignores(Path path, boolean isFolder) {
        String name = String.valueOf(path.getFileName());
        for (int last = rules.size() - 1; last >= 0; last--) {
            Rule rule = rules.get(last);
            if ((isFolder || !rule.onlyFolders) && rule.matches(path, name)) return !rule.includes;
        }
        return false;
    }

    private IgnoreRules with(Path base, String file, List<String> lines) {
        var all = new ArrayList<>(rules);
        for (String line : lines) {
            if (line.isBlank() || line.startsWith("#")) continue;
            String glob = line.replaceFirst("(?<!\\\\) +$", "").replaceFirst("^!", "");
            boolean onlyFolders = glob.endsWith("/");
            glob = glob.replaceFirst("/$", "");

            try {
                all.add(new Rule(
                        base,
                        test(glob.replaceFirst("^/", "")),
                        !glob.contains("/"),
                        onlyFolders,
                        line.startsWith("!"),
                        !file.equals(OWN_FILE)));
            } catch (PatternSyntaxException matchesNothing) {
                // Git treats a range such as [z-a], and an unknown class, in the same way.
            }
        }
        return new IgnoreRules(all);
    }

    /** Most rules are a name or a suffix. A regular expression would take ten times as long for each file. */
    private static Predicate<String> test(String glob) {
        if (glob.matches("[\\w./-]+")) return glob::equals;
        if (!glob.matches("\\*[\\w.-]+"))
            return Pattern.compile(regex(glob), Pattern.DOTALL).asMatchPredicate();
        String suffix = glob.substring(1);
        return text -> text.endsWith(suffix) && !text.contains("/");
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
