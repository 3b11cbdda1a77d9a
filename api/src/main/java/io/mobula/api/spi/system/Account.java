package io.mobula.api.spi.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.ProjectName;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An account of a Linux machine, under which a process of root starts others. Needs {@code setpriv} and GNU {@code env}. */
public record Account(String name, int uid, int gid, String home) {
    /** Begins the variables that tell the control API's server the account of each project. */
    public static final String VARIABLE_PREFIX = "MOBULA_ACCOUNT_OF_";

    private static final String SYSTEM_PATH = "/usr/bin:/bin:/usr/sbin:/sbin";

    /** The account for a project's commands in the control API's server; empty if its node has no accounts. */
    public static Optional<Account> inServer(ProjectName project) throws IOException {
        String name = System.getenv()
                .getOrDefault(VARIABLE_PREFIX + project, System.getenv(VARIABLE_PREFIX + ProjectName.DEFAULT));
        return name == null ? Optional.empty() : Optional.of(find(name));
    }

    /** @throws IOException with a message for users, if the machine has no such account */
    public static Account find(String name) throws IOException {
        Process lookup = new ProcessBuilder(tool("getent"), "passwd", "--", name).start();
        try (InputStream answer = lookup.getInputStream()) {
            String[] fields = new String(answer.readAllBytes(), UTF_8).split(":", -1);
            if (fields.length < 7)
                throw new IOException("this machine has no account " + name + ". Create it with useradd");
            return new Account(fields[0], Integer.parseInt(fields[2]), Integer.parseInt(fields[3]), fields[5]);
        }
    }

    /**
     * Changes the builder so that its command runs under this account, and returns it. Its variables and its folder take
     * effect only after the change of account: as root, {@code LD_PRELOAD} would run any code. The variables travel under
     * other names, because arguments are visible to all accounts.
     */
    public ProcessBuilder applyTo(ProcessBuilder builder) throws IOException {
        Map<String, String> environment = builder.environment();
        var wanted = new TreeMap<>(environment);
        Map.of("HOME", home, "USER", name, "LOGNAME", name).forEach((variable, own) -> {
            if (!wanted.containsKey(variable) || wanted.get(variable).equals(System.getenv(variable)))
                wanted.put(variable, own);
        });
        environment.clear();
        var assignments = new StringBuilder("--");
        wanted.forEach((variable, value) -> {
            String carrier = "V" + environment.size();
            environment.put(carrier, variable + "=" + value);
            assignments.append(" ${").append(carrier).append('}');
        });
        String folder = builder.directory() == null ? "/" : builder.directory().getAbsolutePath();
        var command = new ArrayList<>(List.of(
                tool("setpriv"),
                "--reuid=" + uid,
                "--regid=" + gid,
                "--init-groups",
                tool("env"),
                "-i",
                "-C",
                folder,
                "-S",
                assignments.toString()));
        command.addAll(builder.command());
        return builder.command(command).directory(new File("/"));
    }

    /** Whether {@code test} finds the condition true under this account, such as {@code -r} for reading. */
    public boolean passes(String condition, Path path) throws IOException {
        return applyTo(new ProcessBuilder(
                                tool("test"), condition, path.toAbsolutePath().toString()))
                        .start()
                        .onExit()
                        .join()
                        .exitValue()
                == 0;
    }

    /** Makes this account the owner of a file or a folder, but not of the folder's contents. */
    public void own(Path path) throws IOException {
        Files.setAttribute(path, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
    }

    private static String tool(String program) throws IOException {
        return SearchPath.find(program, SYSTEM_PATH)
                .orElseThrow(() ->
                        new IOException(program + " is missing. Accounts need Linux with util-linux and coreutils"))
                .toString();
    }
}
