package io.mobula.cli;

import io.mobula.cli.job.JobList;
import io.mobula.cli.job.JobsReport;
import io.mobula.cli.job.JobsReport.Which;
import io.mobula.cli.job.Target;
import java.time.Instant;
import java.time.ZoneId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "jobs",
        description = {
            "List the jobs of a cluster.",
            "",
            "A job is a program submitted with `mobula submit`, or a program outside the cluster that has connected to it. Each node remembers the last 100 submitted jobs that it ran. "
                    + "Programs outside the cluster are listed only while they are connected."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula jobs",
            "  mobula jobs --all",
            "  mobula jobs --all --json | jq -r '.jobs[] | select(.state == \"FAILED\") | .id'",
            "",
            "Exit codes: 0 success, 1 the cluster did not answer or the table is partial, 2 wrong usage."
        })
final class JobsCommand extends ProjectTargetedCommand {
    @Option(names = "--all", description = "Also list jobs that have ended.")
    private boolean all;

    @Option(names = "--json", description = "Print JSON instead of a table.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        Target target = cluster.target();
        JobList list = PartialLists.ask(() -> services.jobs().get().jobs(target), JobList::silent);
        if (json) {
            var shown =
                    list.jobs().stream().filter(job -> all || !job.hasEnded()).toList();
            printJson(new JobList(shown, list.nodes(), list.silent()));
        } else {
            new JobsReport(Instant.now(), ZoneId.systemDefault()).print(list, all ? Which.ALL : Which.RUNNING, console);
        }
        if (!list.silent().isEmpty())
            console.failure(
                    "No answer from %s: jobs that ran there are missing.".formatted(String.join(", ", list.silent())));
        return PartialLists.exitCode(list.silent(), json);
    }
}
