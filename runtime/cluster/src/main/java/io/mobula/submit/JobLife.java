package io.mobula.submit;

import io.mobula.api.spi.rule.Step;
import io.mobula.api.spi.rule.Transitions;
import io.mobula.output.ExitCode;
import io.mobula.submit.JobEvent.Exited;
import io.mobula.submit.JobEvent.GraceOver;
import io.mobula.submit.JobEvent.LaunchFailed;
import io.mobula.submit.JobEvent.Launched;
import io.mobula.submit.JobEvent.NodeRestarted;
import io.mobula.submit.JobEvent.NodeStops;
import io.mobula.submit.JobEvent.StopAsked;
import io.mobula.submit.JobState.Driver;
import io.mobula.submit.JobState.Ended;
import io.mobula.submit.JobState.Failed;
import io.mobula.submit.JobState.Running;
import io.mobula.submit.JobState.Starting;
import io.mobula.submit.JobState.Stopped;
import io.mobula.submit.JobState.Stopping;
import io.mobula.submit.JobState.Succeeded;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** Decides the next state of a submitted job and the orders for its process. Pure. */
final class JobLife {
    /** The time that a driver may take for its shutdown hooks. */
    static final Duration STOP_GRACE = Duration.ofSeconds(10);

    static final Transitions<Class<? extends JobState>> MOVES = new Transitions<>(
            "A submitted job at its node",
            Starting.class,
            Map.of(
                    Starting.class, Set.of(Running.class, Succeeded.class, Failed.class, Stopped.class),
                    Running.class, Set.of(Stopping.class, Succeeded.class, Failed.class),
                    Stopping.class, Set.of(Stopped.class)));

    private JobLife() {}

    static Step<JobState, JobEffect> next(JobState state, JobEvent event, Instant now) {
        Step<JobState, JobEffect> step = decided(state, event, now);
        var _ = Transitions.follow(MOVES, state, step.state(), "a job");
        return step;
    }

    private static Step<JobState, JobEffect> decided(JobState state, JobEvent event, Instant now) {
        return switch (state) {
            case Starting starting -> starting(starting, event, now);
            case Running running -> running(running, event, now);
            case Stopping stopping -> stopping(stopping, event, now);
            case Ended ended -> ended(ended, event); // JOB-2
        };
    }

    private static Step<JobState, JobEffect> starting(Starting state, JobEvent event, Instant now) {
        return switch (event) {
            case Launched(Driver driver) -> Step.of(new Running(driver));
            case LaunchFailed(String cause) -> Step.of(new Failed(now, OptionalInt.empty(), cause));
            case StopAsked _ -> Step.of(new Stopped(now, OptionalInt.empty()));
            case NodeStops _ -> Step.of(new Failed(now, OptionalInt.empty(), "its node was stopped"));
            case NodeRestarted _ -> Step.of(new Failed(now, OptionalInt.empty(), "its node restarted"));
            case Exited(int code) -> exited(code, now); // the process may end before its launch is reported
            case GraceOver _, JobEvent.Killed _ -> Step.of(state);
        };
    }

    private static Step<JobState, JobEffect> running(Running state, JobEvent event, Instant now) {
        Driver driver = state.driver();
        return switch (event) {
            case Exited(int code) -> exited(code, now);
            case JobEvent.Killed(String reason) ->
                Step.of(
                        new Failed(now, OptionalInt.empty(), "its node killed it: " + reason),
                        new JobEffect.Kill(driver));
            case StopAsked _ -> Step.of(new Stopping(driver), new JobEffect.AskToEnd(driver));
            case NodeStops _ ->
                Step.of(
                        new Failed(now, OptionalInt.empty(), "its node was stopped while it ran"),
                        new JobEffect.AskToEnd(driver));
            case NodeRestarted _ ->
                Step.of(
                        new Failed(now, OptionalInt.empty(), "its node restarted while it ran"),
                        new JobEffect.Kill(driver));
            case Launched _, LaunchFailed _, GraceOver _ -> Step.of(state);
        };
    }

    private static Step<JobState, JobEffect> stopping(Stopping state, JobEvent event, Instant now) {
        return switch (event) {
            case Exited(int code) -> Step.of(new Stopped(now, OptionalInt.of(code)));
            case GraceOver _, JobEvent.Killed _ -> Step.of(state, new JobEffect.Kill(state.driver()));
            case NodeStops _, NodeRestarted _ ->
                Step.of(new Stopped(now, OptionalInt.empty()), new JobEffect.Kill(state.driver()));
            case Launched _, LaunchFailed _, StopAsked _ -> Step.of(state);
        };
    }

    /** Kills a process whose launch is reported after the job has ended, because a stop request came first. */
    private static Step<JobState, JobEffect> ended(Ended state, JobEvent event) {
        return event instanceof Launched(Driver driver) ? Step.of(state, new JobEffect.Kill(driver)) : Step.of(state);
    }

    private static Step<JobState, JobEffect> exited(int code, Instant now) {
        return Step.of(
                code == 0
                        ? new Succeeded(now)
                        : new Failed(now, OptionalInt.of(code), "its driver ended with " + ExitCode.describe(code)));
    }
}
