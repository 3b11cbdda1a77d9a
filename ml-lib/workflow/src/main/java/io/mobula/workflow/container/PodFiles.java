package io.mobula.workflow.container;

import io.mobula.api.spi.AtomicFile;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies files to and from a pod's volume, and has the scripts that do the pod's side of it. Each method can be repeated,
 * also by a later attempt. Names of files are arguments of the scripts, and never a part of their code.
 *
 * <p>A stream of {@code kubectl exec} can end early without an error. So each archive ends with the file {@value #LAST},
 * and the standard output is compared with its size in the pod.
 */
record PodFiles(Kubectl kubectl, String pod, PodRequest request) {
    /** The path of the volume in the helper containers, and their working folder. */
    static final String FOLDER = "/mobula-files";

    private static final String LAST = "whole";

    static final List<String> AWAIT_INPUTS = script("""
            trap 'exit 1' TERM
            for tool in tar cat tail wc mkfifo chmod sleep; do
              command -v $tool >/dev/null || { echo "the image has no $tool" >&2; exit 1; }
            done
            until [ -e go ]; do sleep 0.1; done
            [ -p pipe ] || mkfifo -m 666 pipe
            : >output""");

    /** With a plain file in place of the pipe, a program that opens {@code /dev/stdout} would empty it. */
    static final List<String> KEEP_RESULTS = script("""
            cat pipe >>output
            wc -c <output >size
            trap exit TERM
            while :; do sleep 3600 & wait; done""");

    /** The program may change its user, so all users get the files. */
    private static final List<String> UNPACK = script("""
            [ ! -e go ] || exec cat >/dev/null
            tar -xof -
            chmod -R a+rwX "$@"
            """);

    private static final List<String> PACK = script("""
            for name; do
              shift
              if [ -e "$name" ]; then set -- "$@" "$name"; fi
            done
            exec tar -chf - "$@"
            """);

    /** Opening the pipe ends the copy if the program has never opened it. */
    private static final List<String> OUTPUT_SIZE = script("until [ -s size ]; do : <>pipe; sleep 0.1; done; cat size");

    /** The words before those of the program. They keep its standard output out of the pod's log, which would mix and cut it. */
    static List<String> launcher(Path volume) {
        return List.of(
                "/bin/sh",
                "-c",
                "pipe=$1; shift; exec \"$@\" >\"$pipe\"",
                "sh",
                volume.resolve("pipe").toString());
    }

    private static List<String> script(String code) {
        return List.of("/bin/sh", "-ec", code, "sh");
    }

    void upload(Optional<NamedUser> user) throws IOException, InterruptedException {
        var paths = new ArrayList<>(request.inputs());
        if (user.isPresent()) paths.add(user.get().writeBeside(request.folder()));
        paths.add(Files.writeString(request.root().resolve(LAST), ""));
        List<String> names = paths.stream().map(this::inVolume).toList();
        try (var scratch = ProcessGroup.open()) {
            Path archive = scratch.folder().resolve("inputs.tar");
            tar("-chf", archive, request.root(), names);
            var words = new ArrayList<>(exec(PodManifest.INPUTS, UNPACK, names));
            words.add(1, "--stdin");
            kubectl.transfer(words, call -> call.redirectInput(archive.toFile()));
        }
    }

    /** Lets the program begin. */
    void release() throws InterruptedException {
        try {
            kubectl.ask(exec(PodManifest.INPUTS, script(": >go"), List.of()));
        } catch (IOException containerEnded) {
            // The call ends the container in which it runs, so only the pod's status tells whether it has worked.
        }
    }

    /** Appends the standard output that the file lacks, while the program writes it. */
    Kubectl.Follower followOutput(Path file) throws IOException, InterruptedException {
        return kubectl.follow(outputAfter(file, List.of("-f", "output")), Redirect.appendTo(file.toFile()));
    }

    /** Appends the rest of the standard output. The program must have ended. */
    void completeOutput(Path file) throws IOException, InterruptedException {
        String size = kubectl.ask(exec(PodManifest.FILES, OUTPUT_SIZE, List.of()));
        if (size.equals(Long.toString(Files.size(file)))) return;
        kubectl.transfer(
                outputAfter(file, List.of("output")), call -> call.redirectOutput(Redirect.appendTo(file.toFile())));
        if (!size.equals(Long.toString(Files.size(file))))
            throw new IOException(Files.size(file) + " of " + size + " bytes of the output have arrived");
    }

    private List<String> outputAfter(Path file, List<String> arguments) throws IOException {
        return exec(PodManifest.FILES, List.of("tail", "-c", "+" + (Files.size(file) + 1)), arguments);
    }

    /** Replaces the program's folder on the node by the results that the program has written. */
    void download() throws IOException, InterruptedException {
        if (request.results().isEmpty()) return;
        Stream<String> results =
                request.results().stream().map(request.folder()::resolve).map(this::inVolume);
        List<String> names = Stream.concat(results.distinct(), Stream.of(LAST)).toList();
        try (var scratch = ProcessGroup.open()) {
            Path archive = scratch.folder().resolve("results.tar");
            kubectl.transfer(exec(PodManifest.FILES, PACK, names), call -> call.redirectOutput(archive.toFile()));
            Path volume = scratch.folder().resolve("volume");
            Path arrived = Files.createDirectories(volume.resolve(inVolume(request.folder())));
            tar("-xof", archive, volume, List.of());
            if (!Files.exists(volume.resolve(LAST))) throw new IOException("Only a part of the results has arrived");
            AtomicFile.rename(request.folder(), scratch.folder().resolve("inputs"));
            AtomicFile.rename(arrived, request.folder());
        }
    }

    private String inVolume(Path path) {
        return request.root().relativize(path).normalize().toString();
    }

    private List<String> exec(String container, List<String> program, List<String> arguments) {
        return Stream.of(List.of("exec", pod, "--container=" + container, "--"), program, arguments)
                .flatMap(List::stream)
                .toList();
    }

    private static void tar(String mode, Path archive, Path folder, List<String> names)
            throws IOException, InterruptedException {
        Stream<String> options = Stream.of(mode, archive.toString(), "-C", folder.toString());
        Engines.program("tar")
                .download(Stream.concat(options, names.stream()).toArray(String[]::new))
                .require("tar");
    }
}
