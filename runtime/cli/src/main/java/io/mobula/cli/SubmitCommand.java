package io.mobula.cli;

import io.mobula.cli.job.ForegroundJob;
import io.mobula.cli.job.ForegroundJob.Audience;
import io.mobula.cli.job.ForegroundJob.Outcome;
import io.mobula.cli.job.Interrupts;
import io.mobula.cli.job.JobService;
import io.mobula.cli.job.JobsReport;
import io.mobula.cli.job.LogCopy;
import io.mobula.cli.job.SubmitRequest;
import io.mobula.cli.job.Target;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Sizes;
import io.mobula.config.Quantities;
import io.mobula.report.Job;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "submit",
        description = {
            "Run a program in a cluster.",
            "",
            "Sends the program to a node, which starts it. The program reaches the cluster through"
                    + " Mobula.connect(). This command prints the program's standard output and standard error, and"
                    + " returns its exit code.",
            "",
            "A Python script or a Java source file brings its project, and a script also its packages. The files that it writes come back at its end, or with `mobula fetch`. A jar brings no other files. Standard input is not sent.",
            "",
            "The program keeps running if this terminal closes. Ctrl-C asks whether to stop the program or to leave it"
                    + " running; in a script without a terminal, Ctrl-C stops it."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula submit train.py --detach -- --epochs 10",
            "  mobula submit app.jar",
            "  mobula submit app.jar --main com.acme.Train --driver-heap 2g -- --epochs 10",
            "  mobula submit app.jar --class-path 'lib/a.jar:lib/b.jar' --env MODE=fast",
            "  mobula submit app.jar --detach --name nightly && mobula logs nightly --follow",
            "",
            "Exit codes: that of the program; also 0 with --detach, 1 if the program was not submitted or its node was"
                    + " lost, 2 wrong usage, 130 stopped with Ctrl-C."
        })
final class SubmitCommand extends ProjectTargetedCommand {
    static final String OTHER_OPTIONS =
            "Put -- before the program's own options. In place of -Xmx and -cp, use --driver-heap and --class-path.";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    @Parameters(index = "0", paramLabel = "APP", description = "A jar, a .py file or a .java file.")
    private Path jar;

    @Parameters(
            index = "1..*",
            paramLabel = "ARGUMENT",
            description = "Arguments for the program. Put `--` before arguments that start with a dash.")
    private List<String> arguments = List.of();

    @Option(
            names = "--main",
            paramLabel = "CLASS",
            description = "The class with the main method. Default: Main-Class of the jar's manifest.")
    private Optional<String> main = Optional.empty();

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the job in lists. Default: the name of APP.")
    private Optional<String> name = Optional.empty();

    @Option(
            names = "--class-path",
            paramLabel = "PATHS",
            description = "More jars and class folders, separated as in java -cp. Can be repeated.")
    private List<String> classPath = List.of();

    @Option(
            names = "--env",
            paramLabel = "KEY=VALUE",
            description = "An environment variable for the program. Can be repeated.")
    private Map<String, String> environment = Map.of();

    @Option(
            names = "--driver-heap",
            paramLabel = "SIZE",
            description =
                    "Maximum heap of the program's JVM, such as 2g. Default: the node's setting mobula.jobs.driver-heap.")
    private Optional<String> heap = Optional.empty();

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description =
                    "Name of the node that runs the program. Its tasks run on all nodes. Default: the node at ADDRESS.")
    private Optional<String> node = Optional.empty();

    @Option(names = "--detach", description = "Print the job's id and return at once; the program keeps running.")
    private boolean detach;

    @Override
    public Integer call() throws IOException, InterruptedException {
        SubmitRequest request = request();
        JobService jobs = services.jobs().get();
        Target target = cluster.target();
        var scripts = new ScriptJobs(cluster, console);
        Job job = ScriptJobs.isScript(jar) ? scripts.submit(jobs, request) : jobs.submit(target, request);
        changes().record(target, "submitJob", job.id());
        if (detach) {
            console.line(job.id());
            console.err().println(job.name() + " runs on " + job.node() + ". " + nextCommands(job));
            return Main.OK;
        }
        remark(job.id() + " (" + job.name() + ") runs on " + job.node());
        Audience audience = Optional.ofNullable(System.console())
                        .filter(java.io.Console::isTerminal)
                        .isPresent()
                ? Audience.PERSON
                : Audience.SCRIPT;
        var terminal = new LogCopy.Terminal(System.out, console);
        var foreground = new ForegroundJob(jobs, target.at(job.address()), job, terminal, audience);
        Interrupts.onInterrupt(foreground::interrupted);
        Outcome outcome = foreground.attend();
        int code = code(outcome, job);
        if (ScriptJobs.isScript(jar) && outcome instanceof Outcome.Ended(Job ended)) {
            var _ = scripts.fetch(ended, job.node(), jar.toRealPath());
        }
        return code;
    }

    private int code(Outcome outcome, Job job) {
        return switch (outcome) {
            case Outcome.Detached _ -> {
                console.err().println(job.id() + " keeps running. " + nextCommands(job));
                yield Main.OK;
            }
            case Outcome.Interrupted(Job ended) -> {
                remark(JobsReport.ending(ended));
                yield ForegroundJob.INTERRUPTED;
            }
            case Outcome.Ended(Job ended) -> {
                if (ended.state() == Job.State.FAILED) console.failure(JobsReport.ending(ended));
                else remark(JobsReport.ending(ended));
                yield ended.exitCode().orElse(Main.FAILED);
            }
        };
    }

    private String nextCommands(Job job) {
        String files = ScriptJobs.isScript(jar) ? ". To get its files, run: mobula fetch " + job.id() : "";
        return "To see its output, run: mobula logs %s --follow. To stop it, run: mobula stop %s"
                        .formatted(job.id(), job.id())
                + files;
    }

    private void remark(String text) {
        console.err().println(console.styled(Console.Style.FAINT, text));
        console.err().flush();
    }

    private SubmitRequest request() {
        List<Path> further = classPath.stream()
                .flatMap(paths -> Stream.of(paths.split(File.pathSeparator)))
                .filter(path -> !path.isEmpty())
                .map(Path::of)
                .toList();
        if (name.filter(text -> !NAME.matcher(text).matches()).isPresent())
            throw misused(
                    "--name %s is not a valid job name. Use 1 to 64 letters, digits, '.', '_' or '-', and start with a letter or digit."
                            .formatted(name.get()));
        if (ScriptJobs.isScript(jar) && (main.isPresent() || !further.isEmpty()))
            throw misused("--main and --class-path are for a jar. Leave them out, or build a jar.");
        if (ScriptJobs.isPython(jar) && heap.isPresent()) throw misused("--driver-heap is for Java. Leave it out.");
        return new SubmitRequest(
                jar, further, main, name, arguments, new SubmitRequest.JvmOptions(node, heapBytes(), environment));
    }

    private OptionalLong heapBytes() {
        if (heap.isEmpty()) return OptionalLong.empty();
        try {
            OptionalLong bytes = OptionalLong.of(Sizes.parse("--driver-heap", heap.get()));
            Quantities.decimalNote(heap.get()).ifPresent(text -> remark("--driver-heap " + text));
            return bytes;
        } catch (IllegalArgumentException noSize) {
            throw misused(String.valueOf(noSize.getMessage()));
        }
    }
}
