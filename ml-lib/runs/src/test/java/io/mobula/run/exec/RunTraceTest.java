package io.mobula.run.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.api.spi.TraceContext;
import io.mobula.api.spi.TraceSpan;
import io.mobula.api.spi.Tracer;
import io.mobula.run.log.Commands;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RunTraceTest {
    private static final RunSummary RUN =
            new RunSummary(new RunSummary.Identity("job", 1, "", 1_000), "p", RunSummary.State.RUNNING, 9_000, "");
    private static final RunCommand.Start START = new RunCommand.Start(Value.NOTHING, 1_000);
    private static final Ending SUCCESS = new Ending.Succeeded(Value.NOTHING);

    private final List<TraceSpan> spans = new ArrayList<>();

    private final Tracer collector = new Tracer() {
        @Override
        public boolean isOn() {
            return true;
        }

        @Override
        public TraceContext root(long traceHigh, long traceLow, long span) {
            return new TraceContext(traceHigh, traceLow, span, true, "");
        }

        @Override
        public void record(TraceSpan span) {
            spans.add(span);
        }
    };

    private RunTrace trace(RunCommand... commands) {
        return RunTrace.of(collector, RUN, new Commands(List.of(commands))).orElseThrow();
    }

    private static RunEvent.Began began(String path, StepKind kind, int attempt, long atMillis) {
        return new RunEvent.Began(path, RunEvent.Step.local(kind, ""), 0, attempt, atMillis);
    }

    private List<String> described() {
        return spans.stream()
                .map(span -> "%s %s-%s %s"
                        .formatted(
                                span.name(),
                                span.startEpochNanos() / 1_000_000,
                                span.endEpochNanos() / 1_000_000,
                                span.problem().map(TraceSpan.Problem::type).orElse("ok")))
                .toList();
    }

    @Test
    void eachAttemptAndEachWaitIsAChildOfTheRun() {
        var thrown = new Failure(
                "fit[2]/train",
                Failure.Reason.THREW,
                "broken",
                new Failure.Thrown(List.of("java.io.IOException", "java.lang.Exception"), "", Value.NOTHING));
        RunTrace trace = trace(START);
        trace.written(List.of(
                began("fit[2]/train", StepKind.TASK, 1, 1_100),
                new RunEvent.Failed("fit[2]/train", thrown, OptionalLong.of(1_300), 1_200),
                began("fit[2]/train", StepKind.TASK, 2, 1_300),
                new RunEvent.Printed("fit[2]/train", "text"),
                new RunEvent.Succeeded("fit[2]/train", Value.NOTHING, false, 1_400),
                began("random", StepKind.VALUE, 1, 1_400),
                new RunEvent.Succeeded("random", Value.NOTHING, false, 1_400),
                began("load", StepKind.TASK, 1, 1_500),
                new RunEvent.Succeeded("load", Value.NOTHING, true, 1_500),
                began("nap", StepKind.SLEEP, 1, 1_600),
                new RunEvent.Succeeded("nap", Value.NOTHING, false, 1_700),
                began("approve", StepKind.SIGNAL, 1, 1_800)));
        trace.ended(new Ending.Failed(Failure.timedOut("", Duration.ofSeconds(1))), 2_000);

        assertEquals(
                List.of(
                        "step fit/train 1100-1200 java.io.IOException",
                        "step fit/train 1300-1400 ok",
                        "step load 1500-1500 ok",
                        "step nap 1600-1700 ok",
                        "step approve 1800-2000 cancelled",
                        "run job 1000-2000 timed_out"),
                described());
        TraceSpan run = spans.getLast();
        assertEquals(0, run.parent());
        for (TraceSpan step : spans.subList(0, 5)) {
            assertEquals(run.context(), step.context().withSpan(step.parent()));
            assertEquals(step.name().equals("step load"), step.attributes().containsKey("mobula.step.cached"));
        }
        assertEquals(6, spans.stream().map(TraceSpan::context).distinct().count());
    }

    @Test
    void aNewDeciderEndsTheSpanThatTheOldOneHasGivenToTheHost() {
        RunEvent.Began open = began("train", StepKind.TASK, 1, 1_100);
        TraceContext atHost = trace(START).forHost(open).step();

        RunTrace next = trace(START);
        next.inherit(StepHistory.of(open));
        next.inherit(StepHistory.of(began("load", StepKind.TASK, 1, 1_000))
                .after(new RunEvent.Succeeded("load", Value.NOTHING, false, 1_050)));
        next.written(List.of(new RunEvent.Succeeded("train", Value.NOTHING, false, 1_500)));
        next.ended(SUCCESS, 2_000);

        assertEquals(List.of("step train 1100-1500 ok", "run job 1000-2000 ok"), described());
        assertEquals(atHost, spans.getFirst().context());
    }

    @Test
    void aRunBelongsToItsStarterAndARetryToTheFirstTry() {
        var starter = new TraceContext(1, 2, 3, true, "");
        RunCommand start = START.within(Optional.of(starter));
        trace(start).ended(SUCCESS, 2_000);
        trace(start, new RunCommand.Restart(List.of(), List.of())).ended(SUCCESS, 9_500);

        assertEquals(List.of("run job 1000-2000 ok", "run job 9000-9500 ok"), described());
        assertEquals(starter, spans.get(0).context().withSpan(spans.get(0).parent()));
        assertEquals(
                spans.get(0).context(),
                spans.get(1).context().withSpan(spans.get(1).parent()));
        assertNotEquals(spans.get(0).context(), spans.get(1).context());
    }

    @Test
    void theStepsOfATraceThatIsNotSampledHaveNoSpans() {
        trace(START.within(Optional.of(new TraceContext(1, 2, 3, false, ""))))
                .written(
                        List.of(began("a", StepKind.TASK, 1, 1), new RunEvent.Succeeded("a", Value.NOTHING, false, 2)));
        assertEquals(List.of(), spans);
    }
}
