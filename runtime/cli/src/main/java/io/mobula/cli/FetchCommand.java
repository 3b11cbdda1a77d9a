package io.mobula.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import io.mobula.report.Job;
import io.mobula.cli.job.JobChoice;
import java.nio.file.Path;

@Command(
        name = "fetch",
        description = {
            "Copy the files of a submitted script into its project.",
            "",
            "Run it in the project. It also works while the job runs. If you have changed a file too, the job's version is put beside yours. After the job's end, the node then deletes its copy."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula submit train.py --detach",
            "  mobula fetch train       (the newest job with this name)",
            "",
            "Exit codes: 0 the files are here, 1 not found or no answer, 2 wrong usage."
        })
final class FetchCommand extends ProjectTargetedCommand {
    @Parameters(paramLabel = "JOB", description = "The job's name, its id, or the first characters of its id.")
    private String word;

    @Override
    public Integer call() {
        Job job = JobChoice.submitted(services.jobs().get().jobs(cluster.target()), word);
        if (!new ScriptJobs(cluster, console).fetch(job, job.node(), Path.of("").toAbsolutePath()))
            console.line(job.id() + " has no files to fetch. It has used your folder itself, is no script, or was fetched after its end.");
        return Main.OK;
    }
}
