package io.mobula.submit;

import io.mobula.report.Job;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A submitted job, as its node keeps it in {@code job.json}.
 *
 * @param id unique in the cluster
 */
record StoredJob(String id, String name, String mainClass, List<String> arguments, Instant submitted, JobState state) {
    StoredJob {
        arguments = List.copyOf(arguments);
    }

    StoredJob in(JobState next) {
        return new StoredJob(id, name, mainClass, arguments, submitted, next);
    }

    /** Describes the job for the command line. */
    SubmitAnswer.Listed listed() {
        Optional<JobState.Ended> end = state instanceof JobState.Ended ended ? Optional.of(ended) : Optional.empty();
        var job = new Job(
                id,
                name,
                Job.Kind.SUBMITTED,
                reportedState(),
                "",
                "",
                submitted.toEpochMilli(),
                end.map(ended -> ended.at().toEpochMilli()),
                Optional.empty(),
                end.flatMap(ended -> ended.exitCode().stream().boxed().findAny()),
                state instanceof JobState.Failed failed ? Optional.of(failed.cause()) : Optional.empty());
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
