package io.mobula.workflow.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A script that answers like podman, docker or apptainer. As with a daemon, the program of a "container" is no child of
 * the client, and only {@code rm} ends it. Each image is a file with its digest.
 */
record StandInEngine(Path program) {
    private static final String SCRIPT = """
            #!/usr/bin/env python3
            import os, signal, sys
            home, words = os.path.dirname(sys.argv[0]), sys.argv[1:]
            def at(kind, name): return f"{home}/{kind}-{name.replace('/', '_')}"
            def fail(text, code=125): print(text, file=sys.stderr); sys.exit(code)
            def values(name): return [word.split("=", 1)[1] for word in words if word.startswith(name + "=")]
            with open(home + "/calls", "a") as calls: calls.write(" ".join(words) + "\\n")
            if os.path.exists(home + "/down"): fail("Cannot connect to the daemon")
            program = words[next((i for i, word in enumerate(words) if i and word[0] != "-"), 0) + 1:]
            if words[0] in ("version", "info"): print("27.0")
            elif words[0] == "image":
                if not os.path.exists(at("image", words[-1])): fail("Error: No such image")
                if "RepoDigests" not in words[3]: print(open(at("image", words[-1])).read(), 1000)
                elif os.path.exists(at("pulled", words[-1])): print(words[-1] + "@sha256:0")
            elif words[0] == "pull":
                remote = at("remote", words[-1].removeprefix("docker://"))
                if not os.path.exists(remote): fail("Error: manifest unknown")
                open(at("pulled", words[-1]), "w").close()
                os.rename(remote, words[1] if words[1].endswith(".sif") else at("image", words[-1]))
            elif words[0] == "rm":
                if os.path.exists(at("pid", words[-1])):
                    os.kill(int(open(at("pid", words[-1])).read()), signal.SIGKILL)
            elif words[0] == "exec":
                if values("--cpus") and os.path.exists(home + "/no-limits"): fail("rootless cgroups require cgroups v2", 255)
                for folder in values("--pwd"): os.chdir(folder)
                own = {name[13:]: text for name, text in os.environ.items() if name.startswith("APPTAINERENV_")}
                os.execvpe(program[0], program, own)
            else:
                own = dict(line[:-1].split("=", 1) for line in open(values("--env-file")[0]))
                own.update({name: os.environ[name] for name in values("--env")})
                os.chdir(values("--workdir")[0])
                reader, writer = os.pipe()
                if os.fork(): os.close(writer); sys.exit(int(os.read(reader, 9)))
                os.setsid()
                if os.fork(): os._exit(0)
                pid = at("pid", values("--name")[0])
                if not os.fork():
                    with open(pid, "w") as file: file.write(str(os.getpid()))
                    os.execvpe(program[0], program, own)
                code = os.waitstatus_to_exitcode(os.wait()[1])
                os.remove(pid)
                os.write(writer, str(code if code >= 0 else 128 - code).encode())
            """;

    static StandInEngine install(Path folder, String name) throws IOException {
        return new StandInEngine(script(Files.createDirectories(folder).resolve(name), SCRIPT));
    }

    static Path script(Path program, String code) throws IOException {
        Files.writeString(program, code);
        if (!program.toFile().setExecutable(true)) throw new IOException("Cannot make " + program + " executable");
        return program;
    }

    /** Makes this the engine of the node. */
    StandInEngine choose() {
        System.setProperty(Engines.PROPERTY, program.toString());
        return this;
    }

    /** Gives a name of the node the digest that consists of this digit. */
    void tag(String name, char digit) throws IOException {
        write("image-" + name, digit);
    }

    /** Like {@link #tag}, in the registry. */
    void publish(String name, char digit) throws IOException {
        write("remote-" + name, digit);
    }

    private void write(String file, char digit) throws IOException {
        Files.writeString(program.resolveSibling(file.replace('/', '_')), digest(digit));
    }

    static String digest(char digit) {
        return String.valueOf(digit).repeat(64);
    }

    void refuseLimits() throws IOException {
        Files.createFile(program.resolveSibling("no-limits"));
    }

    void stopDaemon() throws IOException {
        Files.createFile(program.resolveSibling("down"));
    }

    /** The arguments of the calls that began with this word. */
    List<String> calls(String verb) throws IOException {
        return Files.readAllLines(program.resolveSibling("calls")).stream()
                .filter(line -> line.startsWith(verb + " "))
                .toList();
    }
}
