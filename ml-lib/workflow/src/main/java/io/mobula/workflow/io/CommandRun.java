package io.mobula.workflow.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Gpus;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.api.spi.system.Sigterm;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.host.KeptFolders;
import io.mobula.run.host.ProcessGroup;
import io.mobula.run.log.CommandExit;
import io.mobula.run.log.CommandExitException;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.Command;
import io.mobula.workflow.Content;
import io.mobula.workflow.container.Container;
import io.mobula.workflow.container.ImageOptions;
import io.mobula.workflow.container.Pod;
import io.mobula.workflow.container.PodRequest;
import io.mobula.workflow.internal.MapWithContents;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** One attempt of a {@link Command}. */
public final class CommandRun {
    private static final Duration POLL = Duration.ofMillis(10);

    /** The time that children such as {@code tee} get to finish the standard output after the program has ended. */
    private static final Duration CHILD_OUTPUT_LIMIT = Duration.ofSeconds(2);

    /** The time after which the standard output counts as held by a process outside the group. */
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(10);

    /** A stopped task must end within {@code executor.interrupt-grace}, and needs its output only for the log. */
    private static final Duration STOPPED_CLOSE_LIMIT = Duration.ofSeconds(1);

    /** Variables of this process that a program gets only if its command sets them. */
    private static final Set<String> CREDENTIALS = Set.of(ProcessVariables.TOKEN, ProcessVariables.JOB_TOKEN);

    private final Command command;
    private final CommandOptions options;
    private final String program;
    private final ProcessGroup group;
    private final Path folder;
    private final Path outputFile;
    private Optional<Container> container = Optional.empty();

    private CommandRun(Command command, ProcessGroup group) throws IOException {
        this.command = command;
        this.options = CommandOptions.of(command);
        this.program = command.words().getFirst();
        this.group = group;
        this.folder = Files.createDirectory(group.folder().resolve("work"));
        this.outputFile = Files.createFile(group.folder().resolve("output"));
    }

    /** Uses the folder of a program, which is deleted afterwards. */
    public interface FolderReader {
        void read(Path folder) throws IOException;
    }

    /**
     * The caller's own use of the program's folder.
     *
     * @param resultFolders the folders in it that {@code afterSuccess} reads
     */
    public record FolderUse(FolderReader beforeStart, List<String> resultFolders, FolderReader afterSuccess) {}

    /**
     * @param files the component of the command, whose accessor would copy large files into the heap
     * @param secrets the name of the secret for each variable
     * @param occasion the commands with the same text share one pull of an image
     */
    public static Command.Result run(
            Command command, Map<String, byte[]> files, Map<String, String> secrets, String occasion, FolderUse use)
            throws IOException, InterruptedException {
        try (var group = ProcessGroup.open()) {
            var run = new CommandRun(command, group);
            use.beforeStart().read(run.folder);
            run.writeInputs(files);
            try {
                run.execute(secrets, occasion, use.resultFolders());
                use.afterSuccess().read(run.folder);
                return run.result();
            } catch (IOException | InterruptedException failure) {
                run.keepArtifacts(failure);
                run.keepFiles(failure);
                throw failure;
            }
        }
    }

    private void execute(Map<String, String> secrets, String occasion, List<String> resultFolders)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command.words()).directory(folder.toFile());
        builder.environment().keySet().removeAll(CREDENTIALS);
        Optional<ImageOptions> image = options.image();
        boolean isPod = image.isPresent() && Pod.isEngineOfNode();
        Map<String, String> variables = image.isPresent() ? new TreeMap<>() : builder.environment();
        variables.putIfAbsent(
                "PYTHONUNBUFFERED", "1"); // Python would hold its output back, and lose it when it is killed
        StepVariables.set(variables, group.folder());
        if (image.isPresent()) variables.put("MOBULA_STEP_FOLDER", folder.toString());
        if (!isPod) variables.putAll(Gpus.current().environment());
        variables.putAll(options.variables());
        StepVariables.setSecrets(variables, secrets);
        if (isPod) runPod(image.get(), variables, resultFolders);
        else {
            if (image.isPresent()) container = Optional.of(Container.prepare(image.get(), folder, variables, occasion));
            runProcess(builder);
        }
    }

    private void runPod(ImageOptions image, Map<String, String> variables, List<String> resultFolders)
            throws IOException, InterruptedException {
        var results = new ArrayList<>(resultFolders);
        results.addAll(command.outputs());
        results.addAll(command.outputArtifacts().keySet());
        Pod pod = Pod.prepare(
                new PodRequest(image, command.words(), variables, folder, results, options.keepsAfterFailure()));
        var output = new CommandOutput(outputFile, InputStream.nullInputStream());
        Pod.Exit exit;
        try (output) {
            exit = pod.run(new Pod.Output(outputFile, output.errorSink(), () -> show(output)));
        }
        if (exit.code() != 0) throw exitFailure(exit.code(), output, exit.hint());
    }

    private void runProcess(ProcessBuilder builder) throws IOException, InterruptedException {
        Optional<Path> pipe = group.makePipe();
        builder.redirectOutput(pipe.orElse(outputFile).toFile());
        try (var copy = new PipeCopy(pipe)) {
            Process process = start(builder);
            copy.start(outputFile);
            var output = new CommandOutput(outputFile, process.getErrorStream());
            boolean hadChildren;
            Duration closeLimit = STOPPED_CLOSE_LIMIT;
            try (output) {
                try {
                    process.getOutputStream().close();
                    follow(limit -> process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS), output, Long.MAX_VALUE);
                    follow(copy::await, output, CHILD_OUTPUT_LIMIT.toNanos());
                    closeLimit = CLOSE_LIMIT;
                } finally {
                    hadChildren = group.end();
                    copy.finish(closeLimit);
                }
            }
            if (hadChildren)
                System.err.println(
                        "Ended the processes that " + program + " left running. Wait for them if they must finish");
            Sigterm.distrustSuccess();
            checkWritten(copy);
            if (pipe.filter(Files::isRegularFile).isPresent())
                throw new IOException(
                        program + " has replaced its standard output by a file. Give it the name of a file"
                                + " instead of /dev/stdout");
            pipe.ifPresent(group::reusePipe);
            if (process.exitValue() != 0)
                throw exitFailure(
                        process.exitValue(),
                        output,
                        container.map(used -> used.hint(process.exitValue())).orElse(""));
        }
    }

    private IOException exitFailure(int code, CommandOutput output, String hint) {
        var exit = new CommandExit(program, code);
        return new CommandExitException(exit, exit.message(output.lastErrors()) + hint + missingFileHint());
    }

    private interface End {
        /** Returns whether the end has come within this time. */
        boolean await(Duration limit) throws InterruptedException;
    }

    /** Shows the output on this thread, so that it belongs to the task, until the end comes or the time is over. */
    private void follow(End end, CommandOutput output, long limitNanos) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        for (Duration pause = Duration.ZERO; !end.await(pause) && System.nanoTime() - startNanos < limitNanos; ) {
            if (Thread.interrupted()) throw new InterruptedException();
            pause = show(output) ? Duration.ZERO : POLL;
        }
    }

    private boolean show(CommandOutput output) throws IOException {
        Spool.checkRoom(outputFile, "The output of " + program);
        return output.show();
    }

    private void checkWritten(PipeCopy copy) throws IOException {
        if (copy.isWhole()) return;
        IOException failure = copy.failure();
        throw new IOException(
                failure == null
                        ? "The output of " + program + " is incomplete: a process outside its group has kept it open."
                                + " Start such a process with >/dev/null"
                        : "The output of " + program + " could not be written to " + outputFile + ": "
                                + failure.getMessage() + ". Free space there, or set java.io.tmpdir to another folder");
    }

    private Process start(ProcessBuilder builder) throws IOException, InterruptedException {
        try {
            return container.isPresent() ? container.get().start(builder, group) : group.startWithoutInput(builder);
        } catch (IOException failure) {
            String reason = String.valueOf(failure.getMessage()).strip();
            if (reason.matches("(?s).*error(=|: )7\\b.*")) throw new IOException(tooLong(), failure);
            if (container.isPresent()) throw failure;
            String remedy = program.contains(" ")
                    ? "No shell reads the words: give each argument as a word of its own, or use Command.of(\"sh\", \"-c\", line)"
                    : "The command runs in a new folder: name a program on the node's PATH, or give an absolute path";
            throw new IOException(reason + ". " + remedy, failure);
        }
    }

    private String tooLong() {
        var sizes = new HashMap<String, Integer>();
        command.environment().forEach((name, value) -> sizes.put("The variable " + name, value.getBytes(UTF_8).length));
        for (int i = 0; i < command.words().size(); i++)
            sizes.put("Argument " + i, command.words().get(i).getBytes(UTF_8).length);
        var longest = Collections.max(sizes.entrySet(), Map.Entry.comparingByValue());
        return String.format(
                Locale.ROOT,
                "%s is too long to start %s: it has %,d bytes. Linux allows 128 KiB for each argument or variable, and"
                        + " systems allow 1 to 2 MiB for all. Pass the value in a file: with \"write\" in a workflow"
                        + " file, or with Command.file",
                longest.getKey(),
                program,
                longest.getValue());
    }

    /** A hint if an argument names a file that is in this process's working folder, but not in the command's. */
    private String missingFileHint() {
        return command.words().stream()
                .skip(1)
                .filter(word -> !new File(word).isAbsolute() && new File(word).isFile())
                .filter(word -> !new File(folder.toFile(), word).exists())
                .findFirst()
                .map(word -> "\nThe command runs in a new folder, which has no " + word
                        + ". Add it with file(name, contents), or give an absolute path")
                .orElse("");
    }

    private Command.Result result() throws IOException {
        var small = new TreeMap<String, byte[]>();
        var large = new TreeMap<String, Content>();
        for (String name : command.outputs()) {
            Content content = Content.of(writtenFile(name));
            if (content.isSmall()) small.put(name, content.bytes());
            else large.put(name, content);
        }
        var saved = new TreeMap<String, Artifact<byte[]>>();
        for (var output : command.outputArtifacts().entrySet()) {
            String name = output.getKey();
            saved.put(name, output.getValue().saveFile(artifactName(name), writtenFile(name)));
        }
        // A pod cannot tell the output of an entry point from its errors, and all engines give the same result.
        boolean isOnlyLog = options.image().filter(ImageOptions::usesEntrypoint).isPresent();
        Content output = isOnlyLog ? Content.of("") : Spool.take(outputFile);
        boolean isText = output.isSmall() && output.isText(UTF_8);
        Optional<Content> raw = isText ? Optional.empty() : Optional.of(output);
        return new Command.Result(isText ? output.text() : "", MapWithContents.of(small, large, raw), saved);
    }

    private Path writtenFile(String name) throws IOException {
        if (Files.isRegularFile(folder.resolve(name))) return folder.resolve(name);
        throw new IOException(program + " did not write its output file " + name);
    }

    private void keepArtifacts(Exception failure) {
        if (!options.keepsAfterFailure()) return;
        ArtifactTracker.find().ifPresent(ArtifactTracker::keepAfterFailure);
        command.outputArtifacts().forEach((name, store) -> {
            try {
                if (Files.isRegularFile(folder.resolve(name))) store.saveFile(artifactName(name), folder.resolve(name));
            } catch (IOException notSaved) {
                System.err.println("Could not keep " + name + ": " + notSaved.getMessage());
                failure.addSuppressed(notSaved);
            }
        });
    }

    /** Keeps the folder of a failed attempt. Only the log says where, because the message goes into alerts. */
    private void keepFiles(Exception failure) {
        try {
            group.end();
            String end = failure instanceof InterruptedException ? " was stopped. " : " has failed. ";
            KeptFolders.ofUser()
                    .keep(folder, Instant.now())
                    .ifPresent(where -> System.err.println(program + end + where));
        } catch (IOException notKept) {
            failure.addSuppressed(notKept);
        }
    }

    /** Writes the files and the artifacts into the program's folder. */
    private void writeInputs(Map<String, byte[]> files) throws IOException {
        for (var file : MapWithContents.entries(files).entrySet())
            Files.write(inputFile(file.getKey()), file.getValue());
        for (var file : MapWithContents.files(files).entrySet()) file.getValue().copyTo(inputFile(file.getKey()));
        for (var file : command.inputArtifacts().entrySet()) file.getValue().copyTo(inputFile(file.getKey()));
    }

    private Path inputFile(String name) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return folder.resolve(name);
    }

    public static String artifactName(String file) {
        return Path.of(file).normalize().getFileName().toString();
    }
}
