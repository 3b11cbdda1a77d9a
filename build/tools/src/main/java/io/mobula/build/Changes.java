package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The files that differ from an earlier commit, relative to the root of the clone. Deleted files are among them. */
record Changes(Checkout checkout, List<String> files) {
    /** Includes the changes that are not committed, and new files. */
    static Changes since(Checkout checkout, String revision) throws IOException {
        if (!git(checkout, "rev-parse", "--verify", revision + "^{commit}").succeeds(_ -> {}))
            throw Help.refusal("verify", "This clone has no commit " + revision);
        String names = git(checkout, "diff", "-z", "--name-only", "--no-renames", revision, "--")
                        .output()
                + git(checkout, "ls-files", "-z", "--others", "--exclude-standard")
                        .output();
        return new Changes(
                checkout,
                Stream.of(names.split("\0", -1)).filter(name -> !name.isEmpty()).toList());
    }

    /** A fresh clone does not know what was pushed last. So this takes the day before the last commit. */
    static Changes ofLastDay(Checkout checkout) throws IOException {
        Instant before = lastCommit(checkout).minus(Duration.ofDays(1));
        String commit = git(
                        checkout,
                        "rev-list",
                        "-1",
                        "--first-parent",
                        "--before=" + before,
                        Release.LAST.commit() + "..")
                .output();
        return since(checkout, commit.isEmpty() ? Release.LAST.commit() : commit);
    }

    static Instant lastCommit(Checkout checkout) {
        var lines = new ArrayList<String>();
        if (!git(checkout, "log", "-1", "--format=%ct").succeeds(lines::add))
            throw Help.refusal("verify", "This folder has no commit that could choose the slow tests. Name a part");
        return Instant.ofEpochSecond(Long.parseLong(lines.getLast()));
    }

    boolean touch(String folder) {
        return files.stream().anyMatch(file -> Path.of(file).startsWith(folder));
    }

    boolean haveEnding(String... endings) {
        return files.stream().anyMatch(file -> Stream.of(endings).anyMatch(file::endsWith));
    }

    /** The modules with a changed source or POM, also that of a parent. */
    Set<String> modules() throws IOException {
        var modules = new TreeSet<String>();
        for (String module : checkout.modules())
            if (Stream.of(module + "/src", module + "/pom.xml", Path.of(module).getName(0) + "/pom.xml")
                            .anyMatch(this::touch)
                    || touch("pom.xml")
                    || touch("build/bom")) modules.add(module);
        return modules;
    }

    private static Command git(Checkout checkout, String... words) {
        return Command.of("git", "-C", checkout.root(), List.of(words));
    }
}
