package io.mobula.workflow.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.AtomicFile;
import io.mobula.run.host.ProcessGroup;
import io.mobula.run.log.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** apptainer, whose images are files. Its containers are ordinary child processes of the node's user. */
record Apptainer(EngineProgram program) implements Engine {
    private record Known(String version, String sha256) {}

    /** The hashes of image files, which may have gigabytes. */
    private static final Map<Path, Known> HASHES = new ConcurrentHashMap<>();

    @Override
    public Optional<Image> find(String name) throws IOException, InterruptedException {
        Path file = file(name);
        if (!Files.isRegularFile(file)) return Optional.empty();
        var facts = Files.readAttributes(file, BasicFileAttributes.class);
        String version = facts.fileKey() + " " + facts.size() + " " + facts.lastModifiedTime();
        Known known = HASHES.get(file);
        if (known == null || !known.version().equals(version)) {
            known = new Known(version, Digests.sha256Hex(file));
            HASHES.put(file, known);
        }
        return Optional.of(new Image(name, known.sha256(), facts.size(), file.toString()));
    }

    private static Path file(String name) throws IOException {
        if (Image.isFile(name)) return Path.of(name);
        String hash = HexFormat.of().formatHex(Digests.sha256(name.getBytes(UTF_8)));
        return ProcessGroup.rootFolder().resolve("images").resolve(hash + ".sif");
    }

    @Override
    public EngineProgram.Answer pull(String name) throws IOException, InterruptedException {
        try (var scratch = ProcessGroup.open()) {
            Path partial = scratch.folder().resolve("image.sif");
            EngineProgram.Answer answer = program.download("pull", partial.toString(), "docker://" + name);
            Files.createDirectories(file(name).resolveSibling(""));
            if (answer.isSuccess() && (!Files.exists(file(name)) || Files.mismatch(partial, file(name)) >= 0))
                AtomicFile.rename(partial, file(name));
            return answer;
        }
    }

    @Override
    public boolean isFromRegistry(String name) {
        return !Image.isFile(name);
    }

    @Override
    public void wrap(ProcessBuilder builder, Container container) throws IOException, InterruptedException {
        ImageOptions options = container.options();
        if (options.sharedMemory().isPresent())
            throw new IOException("apptainer cannot set the size of shared memory. Leave out \"shared-memory\": "
                    + "the container may then use half of the machine's memory for it");
        Optional<String> chosen = options.workingFolder(container.folder());
        String workingFolder = chosen.isPresent() ? chosen.get() : workingFolderOf(container.image());
        String verb = options.usesEntrypoint() ? "run" : "exec";
        // Without --no-eval, a shell in the container would expand the values of the variables.
        var words = new ArrayList<>(program.words(verb, "--containall", "--no-eval", "--pwd=" + workingFolder));
        words.add("--workdir=" + Files.createDirectory(container.folder().resolveSibling("tmp")));
        words.addAll(container.mountOptions());
        words.addAll(container.limitOptions());
        if (!container.gpus().isEmpty()) words.add("--nv");
        container.variables().forEach((name, value) -> builder.environment().put("APPTAINERENV_" + name, value));
        words.add(container.image().source());
        words.addAll(options.arguments(builder.command()));
        builder.command(words);
    }

    /** Apptainer does not use the working folder of an image, but keeps it in a JSON part of the file. */
    private String workingFolderOf(Image image) throws IOException, InterruptedException {
        String parts = program.ask("sif", "list", image.source()).require("apptainer sif list");
        for (String part :
                parts.lines().filter(line -> line.contains("|JSON.Generic")).toList()) {
            String id = part.substring(0, part.indexOf('|')).strip();
            JsonNode json = EngineProgram.json(
                    program.ask("sif", "dump", id, image.source()).require("apptainer sif dump"));
            if (json.has("WorkingDir")) return json.path("WorkingDir").asString();
        }
        return "/";
    }

    @Override
    public int codeOfOwnFailure() {
        return 255;
    }

    @Override
    public List<String> removal(Container container) {
        return List.of();
    }
}
