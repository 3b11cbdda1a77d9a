package io.mobula.cli;

import io.mobula.cli.job.JobChoice;
import io.mobula.report.Job;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "fetch",
        description = {
            "Copy the files of a job into its project.",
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
        Optional<Job> job =
                word.map(name -> JobChoice.submitted(services.jobs().get().jobs(cluster.target()), name));
        if (job.isEmpty()) scripts.fetchLeft(here);
        else if (!scripts.fetch(job.get(), job.get().node(), here))
            console.line(
                    job.get().id()
                            + " has no files to fetch. It has used your folder itself, is no script, or was fetched after its end.");
        return Main.OK;
    }
}
