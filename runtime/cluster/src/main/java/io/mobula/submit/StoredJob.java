package io.mobula.submit;

import io.mobula.api.spi.ProjectName;
import io.mobula.report.Job;
import io.mobula.submit.message.Submission;
import io.mobula.submit.message.SubmitAnswer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A submitted job, as its node keeps it in {@code job.json}.
 *
 * @param id unique in the cluster
 * @param mainClass empty for a shell command
 * @param shell present for a shell command
 * @param driver the id of the first driver of the job that has connected
 */
record StoredJob(
        ProjectName project,
        String id,
        String name,
        String mainClass,
        List<String> arguments,
        Instant submitted,
        JobState state,
        Optional<Job.Launch> shell,
        Optional<String> driver) {
    /** A list of jobs must fit into one message. */
    private static final int MOST_COMMAND_CHARS = 4_096;

    StoredJob {
        arguments = List.copyOf(arguments);
    }

    /** A job that was just accepted. Its environment is not kept, because it may contain secrets. */
    static StoredJob of(String id, Submission job, Instant now) {
        var state = new JobState.Starting();
        return switch (job.program()) {
            case Submission.Program program ->
                new StoredJob(
                        job.project(),
                        id,
                        job.name(),
                        program.mainClass(),
                        program.arguments(),
                        now,
                        state,
                        Optional.empty(),
                        Optional.empty());
            case Submission.Shell shell -> {
                var launch = new Job.Launch(shell.command(), shell.submissionId(), shell.metadata());
                yield new StoredJob(
                        job.project(),
                        id,
                        job.name(),
                        "",
                        List.of(),
                        now,
                        state,
                        Optional.of(launch),
                        Optional.empty());
            }
        };
    }

    StoredJob in(JobState next) {
        return new StoredJob(project, id, name, mainClass, arguments, submitted, next, shell, driver);
    }

    StoredJob withDriver(String driverId) {
        return new StoredJob(project, id, name, mainClass, arguments, submitted, state, shell, Optional.of(driverId));
    }

    Optional<String> submissionId() {
        return shell.flatMap(Job.Launch::submissionId);
    }

    private Job.Launch launch() {
        String command =
                shell.map(Job.Launch::command).orElseGet(() -> (mainClass + " " + String.join(" ", arguments)).strip());
        return new Job.Launch(
                command.length() > MOST_COMMAND_CHARS ? command.substring(0, MOST_COMMAND_CHARS) + "…" : command,
                submissionId(),
                shell.map(Job.Launch::metadata).orElse(Map.of()));
    }

    /** Describes the job for the command line. */
    SubmitAnswer.Listed listed() {
        Optional<JobState.Ended> end = state instanceof JobState.Ended ended ? Optional.of(ended) : Optional.empty();
        var job = new Job(
                id,
                name,
                project.text(),
                Job.Kind.SUBMITTED,
                reportedState(),
                "",
                "",
                submitted.toEpochMilli(),
                end.map(ended -> ended.at().toEpochMilli()),
                driver,
                end.flatMap(ended -> ended.exitCode().stream().boxed().findAny()),
                state instanceof JobState.Failed failed ? Optional.of(failed.cause()) : Optional.empty(),
                Optional.of(launch()));
        return new SubmitAnswer.Listed(job, pid());
    }

    private OptionalLong pid() {
        return switch (state) {
            case JobState.Running running -> OptionalLong.of(running.driver().pid());
            case JobState.Stopping stopping -> OptionalLong.of(stopping.driver().pid());
            case JobState.Starting _, JobState.Ended _ -> OptionalLong.empty();
        };
    }

    private Job.State reportedState() {
        return switch (state) {
            case JobState.Starting _, JobState.Running _ -> Job.State.RUNNING;
            case JobState.Stopping _ -> Job.State.STOPPING;
            case JobState.Succeeded _ -> Job.State.SUCCEEDED;
            case JobState.Failed _ -> Job.State.FAILED;
            case JobState.Stopped _ -> Job.State.STOPPED;
        };
    }
}
