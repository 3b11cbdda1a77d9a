package io.mobula.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.cli.job.JobChoice;
import io.mobula.cli.job.JobList;
import io.mobula.report.Job;
import io.mobula.system.CommandFailed;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "fetch",
        description = {
            "Copy the files of a job into its project.",
            "",
            "Run it in the project. It also works while the job runs. If you have changed a file too, the job's version is put beside yours. After the job's end, the node then deletes its copy.",
            "",
            "The node keeps its copy if the job has left lasting work, or files that do not travel."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula submit train.py --detach",
            "  mobula fetch train       (the newest job with this name)",
            "",
            "Exit codes: 0 the files are here, 1 not found or no answer, 2 wrong usage, 3 a file has two versions."
        })
final class FetchCommand extends ProjectTargetedCommand {
    private static final int CONFLICTS = 3;

    @Parameters(
            paramLabel = "JOB",
            arity = "0..1",
            description =
                    "The job's name, its id, or the first characters of its id. Without it, fetches the files that runs and detached actors have written after the end of their program.")
    private Optional<String> word = Optional.empty();

    @Override
    public Integer call() {
        var scripts = new ScriptJobs(cluster, console);
        Path here = Path.of("").toAbsolutePath();
        if (word.isEmpty()) return codeOf(scripts.fetchLeft(here));
        Job job = job(word.get());
        ScriptJobs.Fetch outcome = scripts.fetch(job, job.node(), here);
        if (outcome == ScriptJobs.Fetch.NO_FILES)
            console.line(
                    job.id()
                            + " has no files to fetch. It has written none, has used your folder itself, is no script, or was fetched after its end.");
        return codeOf(outcome);
    }

    private Job job(String name) {
        JobList jobs = services.jobs().get().jobs(cluster.target());
        if (JobChoice.find(jobs, name).isEmpty() && jobs.silent().isEmpty())
            throw new CommandFailed(PrintableText.of(
                    "No job has the name or id %s. If its node has left the cluster, add that node again. For the files of runs and detached actors, use `mobula fetch` without a name. A sweep keeps the files of its trials for copy_files or copyFiles."
                            .formatted(name)));
        return JobChoice.submitted(jobs, name);
    }

    private static int codeOf(ScriptJobs.Fetch outcome) {
        return outcome == ScriptJobs.Fetch.WITH_CONFLICTS ? CONFLICTS : Main.OK;
    }
}
