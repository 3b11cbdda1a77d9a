package io.mobula.cli;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.cli.job.ActorChoice;
import io.mobula.cli.job.JobChoice;
import io.mobula.cli.job.JobList;
import io.mobula.cli.job.JobService;
import io.mobula.cli.job.JobService.Backpressure;
import io.mobula.cli.job.JobService.Source;
import io.mobula.cli.job.LogCopy;
import io.mobula.cli.job.Target;
import io.mobula.cli.job.TaskOutputCopy;
import io.mobula.report.Job;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "logs",
        description = {
            "Show the output of a job, a node or an actor.",
            "",
            "For a submitted job: the output of its main program, with the lines that its tasks and actors printed. The node that ran the job keeps the latest 64 MiB. For a node: its own log, the latest 16 MiB.",
            "",
            "The output of tasks and actors is also kept on the nodes where they ran, 16 MiB for each job. Use --tasks to see it from all nodes, a node's name with --job to see it from one node, or an actor's name to see the output of that actor.",
            "",
            "In a node's data folder, jobs/JOB/output has the output of a submitted job."
                    + " The folder output has that of tasks and actors, and the folder log has the node's own log."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula logs                        (the newest submitted job)",
            "  mobula logs job-3f2a91xk --follow",
            "  mobula logs node-2 --tail 100",
            "  mobula logs driver-7 --tasks       (output of its tasks and actors)",
            "  mobula logs node-2 --job driver-7  (the same, from one node)",
            "",
            "Exit codes: 0 success, 1 not found or no answer, 2 wrong usage, 130 ended by Ctrl-C."
        })
final class LogsCommand extends ProjectTargetedCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "JOB|NODE|ACTOR",
            description =
                    "A job or an actor, by its name, its id or the first characters of its id; or a node, by its name. Default: the newest submitted job.")
    private Optional<String> word = Optional.empty();

    @Option(
            names = {"-f", "--follow"},
            description = "Keep running and print new output until the job ends.")
    private boolean follow;

    @Option(
            names = "--tail",
            paramLabel = "N",
            description = "Start with the last N lines. Default: all output that is kept.")
    private Optional<Integer> tail = Optional.empty();

    @Option(
            names = "--tasks",
            description =
                    "Show the output of the job's tasks and actors on all nodes, instead of the output of its main program.")
    private boolean tasks;

    @Option(
            names = "--job",
            paramLabel = "JOB",
            description = "With a node's name: show the output of this job's tasks and actors on that node.")
    private Optional<String> job = Optional.empty();

    /** An output, and the node that keeps it. */
    private record Place(Target node, Source source) {}

    @Override
    public Integer call() throws InterruptedException {
        if (tail.isPresent() && tail.get() < 0) throw misused("--tail " + tail.get() + " is negative. Pass 0 or more.");
        JobService jobs = services.jobs().get();
        Target target = cluster.target();
        JobList list = jobs.jobs(target);
        OptionalInt lines = tail.map(OptionalInt::of).orElse(OptionalInt.empty());
        Optional<TaskLogs> taskLogs = taskLogs(list, target);
        if (taskLogs.isPresent()) {
            copy(jobs, target, taskLogs.get(), lines);
            return Main.OK;
        }
        Place place = place(target, list);
        var copy = new LogCopy(jobs, place.node(), place.source(), new LogCopy.Terminal(System.out, console));
        long end = copy.print(lines);
        if (follow) copy.follow(end, Backpressure.NONE, () -> System.out.checkError());
        return Main.OK;
    }

    /**
     * The output of a job's tasks and actors on some nodes.
     *
     * @param marker text that marks the lines of one actor; empty for the lines of all tasks and actors
     */
    private record TaskLogs(List<JobList.Node> nodes, String job, String marker) {}

    private void copy(JobService jobs, Target target, TaskLogs logs, OptionalInt lines) throws InterruptedException {
        List<Target> nodes =
                logs.nodes().stream().map(node -> target.at(node.address())).toList();
        try (var copy = new TaskOutputCopy(jobs, nodes, logs.job(), logs.marker(), console)) {
            copy.print(lines);
            if (follow) copy.follow();
        }
    }

    private Optional<TaskLogs> taskLogs(JobList list, Target target) {
        String named = word.orElse("");
        List<JobList.Node> node =
                list.nodes().stream().filter(each -> each.name().equals(named)).toList();
        if (job.isPresent()) {
            if (node.isEmpty() || tasks)
                throw misused("--job needs a node's name. To see all nodes, run mobula logs JOB --tasks.");
            return Optional.of(new TaskLogs(node, driverOf(list, job.get()), ""));
        }
        if (tasks)
            return Optional.of(
                    new TaskLogs(list.nodes(), driverOf(list, place(list).orElse(named)), ""));
        if (named.isEmpty() || !node.isEmpty() || JobChoice.find(list, named).isPresent()) return Optional.empty();
        return ActorChoice.find(services.actors().get().actors(target), named)
                .map(actor -> new TaskLogs(list.nodes(), actor.job(), ActorChoice.lineMarker(actor)));
    }

    /** The word from the command line, else the id of the newest submitted job. */
    private Optional<String> place(JobList list) {
        if (word.isPresent()) return word;
        return list.jobs().stream().filter(Job::wasSubmitted).findFirst().map(Job::id);
    }

    /** The id of the job's driver; the job's own id if its driver has not connected. */
    private static String driverOf(JobList list, String named) {
        Optional<Job> found = JobChoice.find(list, named);
        return found.map(each -> each.driver().orElse(each.id())).orElse(named);
    }

    private Place place(Target target, JobList list) {
        if (word.isEmpty()) {
            Job newest = list.jobs().stream()
                    .filter(Job::wasSubmitted)
                    .findFirst()
                    .orElseThrow(() -> new JobException(
                            ErrorCode.JOB_UNKNOWN,
                            "No job has been submitted, so there is no output to show. Name a node to see its log, or submit a program with `mobula submit`",
                            null));
            return new Place(target.at(newest.address()), new Source.OfJob(newest.id()));
        }
        String name = word.get();
        Optional<JobList.Node> node =
                list.nodes().stream().filter(each -> each.name().equals(name)).findFirst();
        if (node.isPresent()) return new Place(target.at(node.get().address()), new Source.OfNode());
        Job job = JobChoice.submitted(list, name);
        return new Place(target.at(job.address()), new Source.OfJob(job.id()));
    }
}
