package io.mobula.workflow.container;

import io.mobula.api.resource.Bytes;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * podman or docker, whose options are nearly the same.
 *
 * @param user owns files in the container as the node's user; empty for the container's root, whom an engine without
 *     privileges maps to the user who runs it
 */
record OciEngine(EngineProgram program, Optional<NamedUser> user) implements Engine {
    private static final Pattern ID_AND_SIZE = Pattern.compile("(?:sha256:)?([0-9a-f]{64}) (\\d{1,18})");
    private static final Pattern NOT_FOUND = Pattern.compile("(?i)no such (image|object)|image not known");

    /** A file of variables has one on each line, and engines read lines of at most 64 KiB. */
    private static final Pattern FITS_A_LINE = Pattern.compile("[^\\r\\n]{0,16000}");

    /** The processes of a model on several GPUs need more than the usual 64 MiB. Only the part in use takes memory. */
    private static final Bytes SHARED_MEMORY_OF_SERVER = Bytes.gibi(8);

    static OciEngine podman(EngineProgram program) {
        return new OciEngine(program, Optional.empty());
    }

    /** Throws if the client reaches no engine. */
    static OciEngine docker(EngineProgram program) throws IOException, InterruptedException {
        EngineProgram.Answer version = program.ask("version", "--format", "{{.Server.Version}}");
        if (!version.isSuccess() || version.output().isEmpty())
            throw new IOException("the docker client reaches no engine (" + version.reason() + ")");
        if (program.ask("info", "--format", "{{.SecurityOptions}}").output().contains("rootless"))
            return new OciEngine(program, Optional.empty());
        try (var group = ProcessGroup.open()) {
            Path own = group.folder();
            return new OciEngine(program, NamedUser.of((int) Files.getAttribute(own, "unix:uid"), (int)
                    Files.getAttribute(own, "unix:gid")));
        }
    }

    @Override
    public Optional<Image> find(String name) throws IOException, InterruptedException {
        if (Image.isFile(name))
            throw new IOException(program.name() + " cannot run the file " + name + ". Name an image of a registry,"
                    + " or set " + Engines.SETTING + " to apptainer");
        EngineProgram.Answer answer = program.ask("image", "inspect", "--format", "{{.Id}} {{.Size}}", "--", name);
        Matcher found = ID_AND_SIZE.matcher(answer.output());
        if (answer.isSuccess() && found.matches())
            return Optional.of(
                    new Image(name, found.group(1), Long.parseLong(found.group(2)), "sha256:" + found.group(1)));
        if (NOT_FOUND.matcher(answer.reason()).find()) return Optional.empty();
        throw new IOException(program.name() + " could not look up the image " + name + ": " + answer.reason()
                + ". Check as the node's user that it works");
    }

    @Override
    public EngineProgram.Answer pull(String name) throws IOException, InterruptedException {
        return program.download("pull", "--quiet", "--", name);
    }

    @Override
    public boolean isFromRegistry(String name) throws IOException, InterruptedException {
        return !registryDigests(name).isEmpty();
    }

    /** An image may have come from several repositories, and other nodes may reach only the one in its name. */
    @Override
    public Optional<String> nameInRegistry(Image image) throws IOException, InterruptedException {
        if (image.name().startsWith("localhost/")) return Optional.empty();
        String repository = image.name().replaceFirst(":[^/]*$", "") + "@";
        List<String> known = registryDigests(image.source());
        return known.stream()
                .filter(name -> name.startsWith(repository))
                .findFirst()
                .or(known.stream()::findFirst);
    }

    private List<String> registryDigests(String name) throws IOException, InterruptedException {
        // docker has no such digest for its own builds, and podman names them localhost/NAME.
        return program.ask("image", "inspect", "--format", "{{range .RepoDigests}}{{println .}}{{end}}", "--", name)
                .output()
                .lines()
                .filter(digest -> digest.contains("@sha256:") && !digest.startsWith("localhost/"))
                .toList();
    }

    @Override
    public void wrap(ProcessBuilder builder, Container container) throws IOException {
        var words = new ArrayList<>(program.words("run", "--rm", "--pull=never", "--name=" + container.name()));
        // The output reaches the step through the client. A second copy would keep secrets and fill the disk.
        words.addAll(List.of("--log-driver=none", "--stop-timeout=0", "--security-opt=label=disable"));
        words.addAll(userOptions(container.folder()));
        boolean isServer = container.port().isPresent();
        // Images such as vLLM's let other users than root write only if they are in group 0.
        if (isServer && user.isPresent()) words.add("--group-add=0");
        ImageOptions options = container.options();
        if (!options.usesEntrypoint()) words.add("--entrypoint=");
        options.workingFolder(container.folder()).ifPresent(path -> words.add("--workdir=" + path));
        options.sharedMemory()
                .or(() -> Optional.of(SHARED_MEMORY_OF_SERVER).filter(_ -> isServer))
                .ifPresent(size -> words.add("--shm-size=" + size.count()));
        words.addAll(container.mountOptions());
        words.addAll(container.limitOptions());
        container.port().ifPresent(port -> words.add("--publish=127.0.0.1:" + port + ":" + port));
        words.addAll(deviceOptions(container.gpus()));
        words.addAll(passVariables(container, builder.environment()));
        words.add(container.image().source());
        words.addAll(options.arguments(builder.command()));
        builder.command(words);
    }

    private List<String> userOptions(Path folder) throws IOException {
        if (user.isEmpty()) return List.of("--user=0:0");
        return List.of(
                "--user=" + user.get().user() + ":" + user.get().group(),
                Mounts.option(user.get().writeBeside(folder), Path.of(NamedUser.PASSWD)) + ",readonly");
    }

    private List<String> deviceOptions(List<String> gpus) {
        if (gpus.isEmpty()) return List.of();
        if (program.name().equals("docker")) return List.of("--gpus=\"device=" + String.join(",", gpus) + "\"");
        return gpus.stream().map(id -> "--device=nvidia.com/gpu=" + id).toList();
    }

    /**
     * Returns options without values. The values go into a private file, because variables such as {@code HOME} would
     * also change the engine's client. Only those that fit no line go through the client's environment.
     */
    private List<String> passVariables(Container container, Map<String, String> ofClient) throws IOException {
        var variables = new TreeMap<>(container.variables());
        if (user.isPresent()) variables.putIfAbsent("HOME", NamedUser.HOME);
        // The container sees only its own devices, and counts them from 0. Images of CUDA would ask for all.
        if (container.gpus().isEmpty()) variables.putIfAbsent("NVIDIA_VISIBLE_DEVICES", "void");
        else
            variables.replace(
                    "CUDA_VISIBLE_DEVICES",
                    String.join(",", container.gpus()),
                    IntStream.range(0, container.gpus().size())
                            .mapToObj(Integer::toString)
                            .collect(Collectors.joining(",")));
        var lines = new ArrayList<String>();
        var options = new ArrayList<String>();
        variables.forEach((name, value) -> {
            if (FITS_A_LINE.matcher(value).matches()) lines.add(name + "=" + value);
            else {
                ofClient.put(name, value);
                options.add("--env=" + name);
            }
        });
        options.add("--env-file=" + Files.write(container.folder().resolveSibling("variables"), lines));
        return options;
    }

    @Override
    public int codeOfOwnFailure() {
        return 125;
    }

    @Override
    public List<String> removal(Container container) {
        return program.words("rm", "--force", "--volumes", container.name());
    }
}
