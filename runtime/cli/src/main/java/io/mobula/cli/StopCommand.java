package io.mobula.cli;

import io.mobula.cli.job.JobChoice;
import io.mobula.cli.job.JobService;
import io.mobula.cli.job.JobsReport;
import io.mobula.cli.job.Target;
import io.mobula.report.Job;
import io.mobula.system.CommandFailed;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "stop",
        description = {
            "Stop a submitted job.",
            "",
            "Asks the job's main program to end, and kills it if it still runs after 10 seconds. Also cancels the job's tasks and ends its actors, except detached ones. Returns when the job has ended."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula stop job-3f2a91xk",
            "  mobula stop job-3f       (the first characters, if only one job's id starts with them)",
            "  mobula stop nightly      (the newest job with this name)",
            "",
            "Exit codes: 0 the job has ended, 1 not found or no answer, 2 wrong usage."
        })
final class StopCommand extends ProjectTargetedCommand {
    /** Time to wait for the job's end: longer than the node waits before it kills the driver. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    @Parameters(paramLabel = "JOB", description = "The job's name, its id, or the first characters of its id.")
    private String word;

    @Override
    public Integer call() throws InterruptedException {
        JobService jobs = services.jobs().get();
        Target target = cluster.target();
        Job job = JobChoice.submitted(jobs.jobs(target), word);
        Target node = target.at(job.address());
        if (job.hasEnded()) {
            console.line(JobsReport.ending(job));
            return Main.OK;
        }
        Job now = jobs.stop(node, job.id());
        changes().record(target, "stopJob", job.id());
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!now.hasEnded()) {
            if (System.nanoTime() > end)
                throw new CommandFailed(
                        "%s was asked to stop but still runs after %d s. To see why, read the node's log: `mobula logs %s`."
                                .formatted(job.id(), LIMIT.toSeconds(), job.node()));
            Thread.sleep(POLL_EVERY);
            now = jobs.job(node, job.id());
        }
        console.line(JobsReport.ending(now));
        return Main.OK;
    }
}
