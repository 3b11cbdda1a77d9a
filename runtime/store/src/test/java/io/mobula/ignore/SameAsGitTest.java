package io.mobula.ignore;

import static io.mobula.api.spi.IgnoreRules.Verdict.NEEDS_CONSENT;
import static io.mobula.api.spi.IgnoreRules.Verdict.TRAVELS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real Git is the judge. */
class SameAsGitTest extends Projects {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 1_000 : 60;

    private static final List<String> FOLDERS =
            List.of("", "a/", "a/a/", "a/b/", "a/b/a/", "a/b/a/b/", "b/", "data/", "data/b/");
    private static final List<String> NAMES = List.of("x", "m.log", "X1.txt", "a b", "#1", "!a");
    private static final List<String> PARTS =
            List.of("a,a,b,b,data,x,*,*,**,**,*.log,m.*,?,[a-b],[!a],*a*,x1.txt,X?.*,a b,a\\ b,\\#1,\\!a,[[:upper:]]*"
                    .split(",", -1));
    private static final List<String> LISTS = List.of(
            ".config/git/ignore",
            "p/.git/info/exclude",
            "p/.gitignore",
            "p/a/.gitignore",
            "p/a/b/.gitignore",
            "p/data/.gitignore");

    private void assertSame(String folder, String about) throws IOException, InterruptedException {
        Set<String> kept = keptByGit(folder);
        Set<String> sent = files(folder, TRAVELS);
        assertEquals(
                List.of(),
                Stream.concat(kept.stream(), sent.stream())
                        .filter(path -> kept.contains(path) != sent.contains(path))
                        .map(path -> (sent.contains(path) ? "sends " : "withholds ") + path)
                        .toList(),
                about);
    }

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String drawnLine(Random random) {
        return any(List.of("", "", "!"), random)
                + any(List.of("", "", "/"), random)
                + Stream.generate(() -> any(PARTS, random))
                        .limit(1 + random.nextInt(1 + random.nextInt(4)))
                        .collect(Collectors.joining("/"))
                + any(List.of("", "", "/"), random)
                + any(List.of("\n", "\n", "\r\n", " \n"), random);
    }

    @Test
    void drawnListsAndTrackedFilesGiveTheSameFiles() throws IOException, InterruptedException {
        git("p", "init", "-q");
        for (String folder : FOLDERS) for (String name : NAMES) write("p/" + folder + name, "");
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(seed * 0x9E3779B97F4A7C15L);
            var lists = new TreeMap<String, String>();
            for (String list : LISTS) {
                lists.put(
                        list,
                        Stream.generate(() -> drawnLine(random))
                                .limit(random.nextInt(3))
                                .collect(Collectors.joining()));
                write(list, lists.get(list));
            }
            Files.deleteIfExists(home.resolve("p/.git/index"));
            var add = new ArrayList<>(List.of("-c", "index.version=" + random.nextInt(2, 5), "add", "-f"));
            if (random.nextBoolean()) add.add("--intent-to-add");
            for (int file = 0; file < 4; file++) add.add(any(FOLDERS, random) + any(NAMES, random));
            git("p", add.toArray(String[]::new));
            assertSame("p", "seed " + seed + ": " + lists);
            if (files("p", TRAVELS).stream().anyMatch(path -> path.startsWith("a/b/")))
                assertSame("p/a/b", "seed " + seed + " in a/b: " + lists);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*.log\n!keep.log\n/top\ndata/\na/**/z\n[x-y]?.txt\n\\#1\ndeep/**",
                "#1\n\n\\!a\na b  \nend\\ \na+b",
                "\uFEFFtop\r\n[[]a\r\né",
                "top\r\r\n/\n!\ns//top\nt/data//\nz\\",
                "[!x]1.txt\n[z-a]*.log",
                "[[:lower:]][[:xdigit:]].txt\n[[:punct:]t][![:alpha:]]\na[[:space:]]b",
                "/a[!x]z\n/s[+-9]top",
                "**/c\ns/*\n!s/data",
                "s/\n!s/top\na*z\n/*/data",
                "*\n!*/\n!z"
            })
    void rareSyntaxMeansTheSame(String rules) throws IOException, InterruptedException {
        String names =
                "m.log,top,x1.txt,w1.txt,#1,!a,a b,end ,[a,a+b,s/keep.log,s/top,s/data/f,t/data,a/z,a/b/c/z,deep/e/f";
        for (String name : names.split(",", -1)) write("p/" + name, "");
        write("p/.gitignore", rules);
        git("p", "init", "-q");
        assertSame("p", rules);
        assertSame("p/a", rules);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[core]\nexcludesFile = ~/first",
                "[Core]\n\texcludesfile = \"../first\" # from the top",
                "[core]\nexcludesFile =",
                "[core]\nexcludesFile = ~/first\nignoreCase = true",
                "[include]\npath = more/outer\n[core]\nexcludesFile = ~/first",
                "[core]\nexcludesFile = ~/first\n[include]\npath = more/outer\npath = missing",
                "[includeIf \"gitdir:~/p/\"]\npath = more/inner",
                "[includeIf \"gitdir/i:P/.git\"]\npath = more/inner",
                "[includeIf \"gitdir:./other/\"]\npath = more/inner",
                "[includeIf \"onbranch:work/\"]\npath = more/inner",
                "[includeIf \"onbranch:main\"]\npath = more/inner",
                "[includeIf \"hasconfig:remote.*.url:https://example.com/**\"]\npath = more/inner"
            })
    void theUsersSettingsChooseTheSameList(String settings) throws IOException, InterruptedException {
        git("p", "init", "-q", "-b", "work/one");
        git("p", "remote", "add", "origin", "https://example.com/team/p");
        create("p", "usual first FIRST second");
        variables.put("XDG_CONFIG_HOME", home.resolve("xdg").toString());
        write("xdg/git/ignore", "usual");
        write("first", "first");
        write("second", "second");
        write("more/outer", "[include]\npath = inner");
        write("more/inner", "[core]\nexcludesFile = ~/second");
        write(".gitconfig", settings);
        assertSame("p", settings);
    }

    @Test
    void aWorktreeAndASubmoduleHaveTheirOwnListsAndIndex() throws IOException, InterruptedException {
        create("lib", "own.log");
        git("lib", "init", "-q");
        git("lib", "add", ".");
        git("lib", "commit", "-qm", "First");
        git("p", "init", "-q");
        git("p", "-c", "protocol.file.allow=always", "submodule", "add", "-q", "../lib", "vendor/lib");
        write("p/.gitignore", "vendor/\n*.csv");
        git("p", "commit", "-qm", "First");
        write("p/.git/info/exclude", "*.txt");
        write("p/.git/modules/vendor/lib/info/exclude", "*.log");
        create("p/vendor", "other lib/a.csv lib/a.txt lib/new.log");

        assertSame("p/vendor/lib", "the submodule");
        assertEquals(Set.of("vendor/other", "vendor/lib/new.log"), files("p", NEEDS_CONSENT));

        git("p", "worktree", "add", "-q", "../second");
        create("second", "a.csv a.txt tracked.txt");
        git("second", "add", "-f", "tracked.txt");
        assertEquals(Set.of("a.txt"), files("second", NEEDS_CONSENT));
    }

    @Test
    void anIndexWithLongerHashesIsRead() throws IOException, InterruptedException {
        git("p", "init", "-q", "--object-format=sha256");
        write("p/.gitignore", "*.csv");
        create("p", "a.csv b.csv c.csv");
        git("p", "add", "-f", "a.csv", "c.csv");
        assertSame("p", "SHA-256");
    }
}
