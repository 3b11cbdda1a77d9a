package io.mobula.workflow;

import io.mobula.api.Secret;
import io.mobula.api.Task;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.log.StepPaths;
import io.mobula.run.reads.ReadTracker;
import io.mobula.workflow.container.Image;
import io.mobula.workflow.internal.MapWithContents;
import io.mobula.workflow.internal.OutText;
import io.mobula.workflow.io.CommandOptions;
import io.mobula.workflow.io.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A body that runs a program, written in any language, in a new folder. No shell reads the
 * words, so each is one argument whatever it contains.
 *
 * {@snippet :
 * var count = w.task("count", Command.of("wc", "-l", "/data/sales.csv"));
 * var chart = w.task("chart", () -> Command.of("python3", "plot.py").file("plot.py", script.get()).output("chart.png").call());
 * }
 *
 * <p>The program's output appears as that of the task while it runs. The processes that it starts end with it: after
 * success, failure, a cancel or a timeout, and after the end of the JVM, even by {@code kill -9}. The folder is deleted
 * after a success. That of a failed attempt is kept for a while, and the output says where.
 *
 * <p>Failure: {@link IOException} if the program cannot start, ends with another exit code than 0, or does not write an
 * output file.
 *
 * @param environment variables in addition to those of the node. Names that begin with {@code =} hold options,
 *     such as the {@link #image}
 * @param files the contents of the files that the program finds in its folder
 * @param outputs the files of its folder that become part of the result
 * @param inputArtifacts the artifacts that the program finds in its folder
 * @param outputArtifacts the files of its folder that become artifacts, and their stores
 */
public record Command(
        List<String> words,
        Map<String, String> environment,
        Map<String, byte[]> files,
        List<String> outputs,
        Map<String, Artifact<?>> inputArtifacts,
        Map<String, ArtifactStore> outputArtifacts)
        implements Task<Command.Result> {
    /**
     * The output of a program that has succeeded. Read it with {@link #text} and {@link #files}, or without using the heap
     * with {@link #output} and {@link #file}.
     */
    public record Result(String text, Map<String, byte[]> files, Map<String, Artifact<byte[]>> artifacts) {

        /** The whole standard output. Fails like {@link Content#text()} if it is not UTF-8, or too large for the heap. */
        @Override
        public String text() {
            return MapWithContents.body(files).map(Content::text).orElse(text);
        }

        /** The standard output, byte for byte. */
        public Content output() {
            return MapWithContents.body(files).orElseGet(() -> Content.of(text));
        }

        /** All output files. Fails like {@link Content#bytes()} if one is too large for the heap. */
        @Override
        public Map<String, byte[]> files() {
            return MapWithContents.allFiles(files);
        }

        /** The names of all output files. */
        public Set<String> fileNames() {
            var names = new TreeSet<>(MapWithContents.entries(files).keySet());
            names.addAll(MapWithContents.files(files).keySet());
            return names;
        }

        /** One output file. Throws {@link IllegalArgumentException} if the command has none of this name. */
        public Content file(String name) {
            Content large = MapWithContents.files(files).get(name);
            if (large != null) return large;
            if (files.containsKey(name)) return Content.of(files.get(name));
            throw new IllegalArgumentException(
                    "The command has no output file " + name + ", only " + fileNames() + ". Add it with output(name)");
        }

        /** Whether it has no files, and only a text that is blank or not longer than this. */
        boolean isMessage(int maxChars) {
            return MapWithContents.body(files).isEmpty()
                    && (text.length() <= maxChars || text.isBlank())
                    && fileNames().isEmpty()
                    && artifacts.isEmpty();
        }
    }

    /** Says when an image is pulled. A name with a digest is pulled at most once, and one under {@code localhost/} never. */
    public enum Pull {
        /** For each run, because a tag can move. */
        ALWAYS,
        /** Only if the machine does not have the image. */
        MISSING,
        NEVER
    }

    public Command {
        if (words.isEmpty()) throw new IllegalArgumentException("A command needs at least the name of a program");
        words = List.copyOf(words);
        words.forEach(word -> OutText.refuseIn("A word of the command", word));
        environment.values().forEach(value -> OutText.refuseIn("A variable of the command", value));
        environment = Collections.unmodifiableMap(new TreeMap<>(environment));
        Map<String, Content> contents = MapWithContents.files(files);
        files = MapWithContents.of(
                Collections.unmodifiableMap(new TreeMap<>(MapWithContents.entries(files))), contents, Optional.empty());
        outputs = List.copyOf(outputs);
        inputArtifacts = Collections.unmodifiableMap(new TreeMap<>(inputArtifacts));
        outputArtifacts = Collections.unmodifiableMap(new TreeMap<>(outputArtifacts));
        for (var names :
                List.of(files.keySet(), outputs, inputArtifacts.keySet(), outputArtifacts.keySet(), contents.keySet()))
            names.forEach(Command::checkInFolder);
        for (String name : outputArtifacts.keySet()) StepPaths.checkName(CommandRun.artifactName(name));
    }

    public static Command of(String... words) {
        return new Command(List.of(words), Map.of(), Map.of(), List.of(), Map.of(), Map.of());
    }

    /**
     * Runs the entry point of an {@linkplain #image image}. Its output goes only to the log, so the text of the result is
     * empty.
     *
     * @param arguments none for the default arguments of the image
     */
    public static Command ofImage(String name, String... arguments) {
        String[] words =
                Stream.concat(Stream.of("entrypoint"), Stream.of(arguments)).toArray(String[]::new);
        return CommandOptions.withEntrypoint(of(words).image(name));
    }

    public Command environment(String name, String value) {
        var all = new HashMap<>(environment);
        all.put(name, value);
        return new Command(words, all, files, outputs, inputArtifacts, outputArtifacts);
    }

    /**
     * Runs the program in a container of this image: with the podman, docker or apptainer of the node, or as a pod.
     * The container gets the program's folder, the variables and secrets of this command, and the step's CPUs, memory
     * and GPUs. It gets no variables of the node. Only {@link #ofImage} uses the image's entry point.
     *
     * <p>Failure: {@link IllegalArgumentException} if the text is not the name of an image. {@link #call} throws
     * {@link IOException} if the node has no engine, or cannot get the image.
     *
     * @param name such as {@code docker.io/library/python:3.13}; for apptainer also the absolute path of a {@code .sif}
     *     file
     */
    public Command image(String name) {
        Image.checkName(name);
        return CommandOptions.withImage(this, name);
    }

    /**
     * Sets the working folder in the container. The variable {@code MOBULA_STEP_FOLDER} has the path of the program's
     * folder, with its files and outputs.
     *
     * @param path an absolute path, or {@code image} for the working folder of the image
     */
    public Command workdir(String path) {
        return CommandOptions.withWorkdir(this, path);
    }

    /** The default is {@link Pull#ALWAYS}. */
    public Command pull(Pull policy) {
        return CommandOptions.withPull(this, policy);
    }

    /** Sets the size of {@code /dev/shm} in the container. Its contents count towards the step's memory. */
    public Command sharedMemory(Bytes size) {
        return CommandOptions.withSharedMemory(this, size);
    }

    /** Makes the pod from this PodTemplate, which must be open to the project. Without Kubernetes, the command fails. */
    public Command pod(String template) {
        return CommandOptions.withPod(this, template);
    }

    /** Puts a file into the program's folder. */
    public Command file(String name, byte[] contents) {
        var small = new HashMap<>(MapWithContents.entries(files));
        var large = new HashMap<>(MapWithContents.files(files));
        small.put(name, contents);
        large.remove(name);
        return withFiles(small, large);
    }

    public Command file(String name, String text) {
        OutText.refuseIn("A file of the command", text);
        return file(name, Content.of(text).bytes());
    }

    /** Puts a file of any size into the program's folder, such as the output of another command. */
    public Command file(String name, Content content) {
        if (content.isSmall()) return file(name, content.bytes());
        var small = new HashMap<>(MapWithContents.entries(files));
        var large = new HashMap<>(MapWithContents.files(files));
        small.remove(name);
        large.put(name, content);
        return withFiles(small, large);
    }

    private Command withFiles(Map<String, byte[]> small, Map<String, Content> large) {
        Map<String, byte[]> all = MapWithContents.of(small, large, Optional.empty());
        return new Command(words, environment, all, outputs, inputArtifacts, outputArtifacts);
    }

    /** Fails like {@link Content#bytes()} if a file is too large for the heap. */
    @Override
    public Map<String, byte[]> files() {
        return MapWithContents.allFiles(files);
    }

    /** Puts a copy of an artifact into the program's folder. */
    public Command file(String name, Artifact<?> artifact) {
        var all = new HashMap<>(inputArtifacts);
        all.put(name, artifact);
        return new Command(words, environment, files, outputs, all, outputArtifacts);
    }

    /** Makes this file of the program's folder part of the result. */
    public Command output(String name) {
        return new Command(
                words,
                environment,
                files,
                Stream.concat(outputs.stream(), Stream.of(name)).toList(),
                inputArtifacts,
                outputArtifacts);
    }

    /** Saves this file of the program's folder as an artifact. The file may have any size. */
    public Command output(String name, ArtifactStore store) {
        var all = new HashMap<>(outputArtifacts);
        all.put(name, store);
        return new Command(words, environment, files, outputs, inputArtifacts, all);
    }

    /**
     * Saves the {@linkplain #output(String, ArtifactStore) artifacts} that the program has written also after a failure, a
     * timeout or a cancel, such as a report of its errors. The run lists those of the step's last attempt. They may be
     * incomplete.
     *
     * <p>Failure: {@link IllegalStateException} if the command has no such output yet.
     */
    public Command keepAfterFailure() {
        if (outputArtifacts.isEmpty())
            throw new IllegalStateException("The command has nothing to keep. Call output(name, store) first");
        return CommandOptions.keepingAfterFailure(this);
    }

    /**
     * This command with further variables, whose values are {@linkplain Secret secrets}. They are read in each attempt,
     * and masked wherever output is shown. The result is not masked: it is saved encrypted if it contains a secret.
     *
     * @param variables the name of the secret for each variable
     */
    public Task<Result> withSecrets(Map<String, String> variables) {
        return new WithSecrets(this, new TreeMap<>(variables));
    }

    /**
     * This command as the maker of a {@linkplain Models model}. The step must produce the asset of that name. The numbers in
     * a file {@code metrics.json} among the model's files become its metrics.
     *
     * @param folder the folder with the model's files, which the program creates within its own
     */
    public ModelCommand model(String name, String folder, ArtifactStore store) {
        checkInFolder(folder);
        return new ModelCommand(this, Map.of(), AssetTexts.checkAsset(name), folder, store);
    }

    record WithSecrets(Command command, Map<String, String> secrets) implements Task<Result> {
        /** @param folders the parts of the program's folder that the reader needs */
        Result call(List<String> folders, CommandRun.FolderReader afterSuccess)
                throws IOException, InterruptedException {
            ReadTracker.find().ifPresent(reads -> BodyPaths.name(command, command.files, reads));
            Optional<StepFiles> step = StepFiles.find();
            String occasion = StepContext.occasion();
            if (step.isEmpty())
                return CommandRun.run(
                        command,
                        command.files,
                        secrets,
                        occasion,
                        new CommandRun.FolderUse(_ -> {}, folders, afterSuccess));
            return CommandRun.run(
                    command.environment("MOBULA_PARTITION", step.get().key()),
                    command.files,
                    secrets,
                    occasion,
                    new CommandRun.FolderUse(
                            step.get()::prepare,
                            Stream.concat(folders.stream(), Stream.of("out")).toList(),
                            folder -> {
                                afterSuccess.read(folder);
                                step.get().collect(folder);
                            }));
        }

        @Override
        public Result call() throws IOException, InterruptedException {
            return call(List.of(), _ -> {});
        }

        @Override
        public String toString() {
            return command.toString();
        }
    }

    /** Leaves out the arguments and the environment, which may contain secrets. */
    @Override
    public String toString() {
        return "command " + words.getFirst();
    }

    @Override
    public Result call() throws IOException, InterruptedException {
        return new WithSecrets(this, Map.of()).call();
    }

    private static void checkInFolder(String name) {
        Path path = Path.of(name).normalize();
        if (path.isAbsolute() || path.startsWith("..") || path.toString().isEmpty())
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(name) + "' is not a file within the command's folder: give a relative path");
    }
}
