package io.mobula.ignore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.IgnoreRules.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A home folder with projects, for the rules and for the real Git. */
abstract class Projects {
    @TempDir
    Path home;

    final Map<String, String> variables = new HashMap<>();

    @BeforeEach
    void leaveTheRealHome() throws IOException {
        home = home.toRealPath();
        variables.putAll(Map.of("HOME", home.toString(), "GIT_CONFIG_NOSYSTEM", "1"));
    }

    Path write(String path, String text) throws IOException {
        Files.createDirectories(home.resolve(path).getParent());
        return Files.writeString(home.resolve(path), text);
    }

    void create(String folder, String names) throws IOException {
        for (String name : names.split(" ", -1)) write(folder + "/" + name, "");
    }

    String git(String folder, String... words) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(Stream.concat(
                                Stream.of("git", "-c", "user.name=a", "-c", "user.email=a@example.com"),
                                Stream.of(words))
                        .toList())
                .directory(Files.createDirectories(home.resolve(folder)).toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(variables);
        Process git = builder.start();
        String printed = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, git.waitFor(), printed);
        return printed;
    }

    SortedSet<String> keptByGit(String folder) throws IOException, InterruptedException {
        String listed = git(folder, "ls-files", "-z", "--cached", "--others", "--exclude-standard");
        return new TreeSet<>(listed.replace('\0', '\n').lines().toList());
    }

    /** The files with this verdict. */
    SortedSet<String> files(String folder, Verdict verdict) throws IOException {
        Path project = home.resolve(folder);
        var found = new TreeSet<String>();
        collect(project, "", LinkRules.around(project, variables), verdict, found);
        return found;
    }

    private static void collect(Path folder, String prefix, IgnoreRules outer, Verdict wanted, SortedSet<String> found)
            throws IOException {
        IgnoreRules rules = outer.within(folder);
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String path = prefix + entry.getFileName();
                boolean isFolder = Files.isDirectory(entry);
                Verdict verdict = rules.judge(entry, isFolder);
                if (isFolder && verdict != Verdict.EXCLUDED) collect(entry, path + "/", rules, wanted, found);
                else if (verdict == wanted) found.add(path);
            }
        }
    }
}
