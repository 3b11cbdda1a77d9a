package io.mobula.run.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.ShellWords;
import io.mobula.api.spi.system.ProcessTrees;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a program the leader of a new session and process group, which Java cannot do itself. Each helper replaces
 * itself by the program, so the process id stays the same.
 *
 * @param prefix the words before those of the program; empty on a machine without a helper
 */
record Launcher(List<String> prefix) {
    static final Path SHELL = Path.of("/bin/sh");

    /** The charset in which Java passes arguments and variables. It replaces other characters by question marks. */
    private static final Charset NATIVE = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), UTF_8);

    static final Launcher OF_MACHINE = !Files.isExecutable(SHELL)
            ? new Launcher(List.of())
            : find("setsid")
                    .map(setsid -> new Launcher(List.of(setsid, "--")))
                    .or(Launcher::withPerl)
                    .orElse(new Launcher(List.of()));

    static Optional<Launcher> withPerl() {
        return find("perl").map(perl -> new Launcher(List.of(perl, "-e", ProcessTrees.PERL_SETSID, "--")));
    }

    /** Finds a program on the PATH of this process. */
    static Optional<String> find(String name) {
        return find(name, new File(""));
    }

    private static Optional<String> find(String name, File folder) {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "/bin:/usr/bin");
        return (name.contains("/") ? Stream.of(new File(name)) : inFolders(path, name))
                .map(file -> file.isAbsolute() ? file : new File(folder.getAbsoluteFile(), file.getPath()))
                .filter(file -> file.isFile() && file.canExecute())
                .map(File::getPath)
                .findFirst();
    }

    private static Stream<File> inFolders(String path, String name) {
        return Stream.of(path.split(File.pathSeparator, -1)).map(one -> new File(one.isEmpty() ? "." : one, name));
    }

    List<String> words(List<String> program) {
        return Stream.concat(prefix.stream(), program.stream()).toList();
    }

    /**
     * Changes the builder's words so that they start a group. Throws if there is no such program.
     *
     * @param script an unused file that only this user can read
     */
    void prepare(ProcessBuilder builder, Path script) throws IOException {
        var words = new ArrayList<>(builder.command());
        if (Files.isExecutable(SHELL)) {
            String program = find(words.getFirst(), builder.directory())
                    .orElseThrow(() -> new IOException(
                            "Cannot run program \"" + words.getFirst() + "\": there is no such executable file"));
            // The helper would search the program's own PATH.
            if (!Objects.equals(builder.environment().get("PATH"), System.getenv("PATH"))) words.set(0, program);
        }
        var unfit = new TreeMap<String, String>();
        builder.environment().forEach((name, value) -> {
            if (!value.equals(System.getenv(name)) && !fits(value)) unfit.put(name, value);
        });
        boolean allFit = unfit.isEmpty() && words.stream().allMatch(Launcher::fits);
        builder.command(words(allFit ? words : viaScript(words, unfit, script)));
    }

    /** Starts a group without a helper, if the machine can. With a PATH of its own, a program needs {@link #prepare}. */
    Optional<Process> spawn(ProcessBuilder builder) {
        if (!Objects.equals(builder.environment().get("PATH"), System.getenv("PATH"))) return Optional.empty();
        String name = builder.command().getFirst();
        // A script reads the path by which it was started, so a relative one stays as it is.
        return PosixSpawn.OF_MACHINE.flatMap(system -> find(name, builder.directory())
                .flatMap(program -> system.start(name.contains("/") ? name : program, builder)));
    }

    private static boolean fits(String text) {
        return NATIVE.newEncoder().canEncode(text);
    }

    /** Passes the texts in UTF-8 under a locale such as C, which has no other characters than ASCII. */
    private static List<String> viaScript(List<String> words, Map<String, String> variables, Path script)
            throws IOException {
        var code = new StringBuilder("command -p rm -f -- \"$0\"\n");
        variables.forEach((name, value) -> code.append("export ")
                .append(ShellWords.quote(name + "=" + value))
                .append('\n'));
        code.append(line(words));
        if (!UTF_8.newEncoder().canEncode(code) || code.indexOf("\0") >= 0)
            throw new IllegalArgumentException("An argument or a variable of the command has a zero byte or half of a"
                    + " surrogate pair, which no program can receive. Remove it, or pass the value in a file");
        return List.of(SHELL.toString(), Files.writeString(script, code).toString());
    }

    /** The line of a script that runs these words. */
    static String line(List<String> words) {
        return words.stream().map(ShellWords::quote).collect(Collectors.joining(" ", "exec ", "\n"));
    }
}
