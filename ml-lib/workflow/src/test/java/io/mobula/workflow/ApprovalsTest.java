package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class ApprovalsTest extends OneSession {
    private static final Signal<Boolean> OK = Signal.of("ok", Boolean.class);

    private static Workflow<Void, String> reading(Join rule) {
        return Workflow.define("recorded", (w, _) -> {
            var ok = w.signal(OK);
            var reader = w.task("reader").join(rule).run(() -> "answer " + ok.get());
            return w.task("last", () -> reader.get());
        });
    }

    @Test
    void aStepThatHasRunAfterARefusalKeepsItsResultInAReplay() {
        Run<String> old = workflows.start(reading(Join.ALL_DONE), null);
        old.send(OK, false);
        assertEquals("answer false", old.result());
        Run<String> guarded =
                workflows.find(reading(Join.ALL_SUCCEEDED), old.id()).orElseThrow();
        guarded.retryFrom("last");
        assertEquals("answer false", guarded.result());
    }

    private static Workflow<Void, String> afterBlock(Join rule) {
        return Workflow.define("recorded-block", (w, _) -> {
            var review = w.block("review").run(() -> {
                w.signal(OK);
                return w.task("draft", () -> "text");
            });
            var publish = w.task("publish").after(review).join(rule).run(() -> "published");
            return w.task("last", () -> publish.get());
        });
    }

    @Test
    void aStepThatHasRunAfterARefusedBlockKeepsItsResultInAReplay() {
        Run<String> old = workflows.start(afterBlock(Join.ALL_DONE), null);
        old.send(OK, false);
        assertEquals("published", old.result());
        Run<String> guarded =
                workflows.find(afterBlock(Join.ALL_SUCCEEDED), old.id()).orElseThrow();
        guarded.retryFrom("last");
        assertEquals("published", guarded.result());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInnerWorkflowAndTheLastRoundOfALoopPassARefusalOn(boolean answer, @TempDir Path folder) {
        Trace trace = Trace.in(folder);
        var again = Signal.of("again", Boolean.class);
        Workflow<Void, Boolean> plain = Workflow.define("inner", (w, _) -> {
            w.signal(OK);
            return w.task("unrelated", () -> false);
        });
        Workflow<Void, Boolean> inner = plain.afterFailure(AfterFailure.STOP);
        Workflow<Void, Void> release = Workflow.define("nested", (w, nothing) -> {
            var review = w.task("review").workflow(inner, nothing);
            var rounds = w.loop("rounds", w.value(false)).atMost(2).repeat(_ -> w.signal(again));
            var one = w.task("reviewed").after(review).run(() -> trace.note("reviewed"));
            var two = w.task("revised").after(rounds).run(() -> trace.note("revised"));
            w.task("end").after(one, two).join(Join.ALL_DONE).run(() -> {});
            return nothing;
        });
        Run<Void> run = workflows.start(release, null);
        run.send(OK, answer);
        run.send(again, !answer);
        run.send(again, answer);
        run.result();
        run.retryFrom("end");
        run.result();
        assertEquals(
                answer ? List.of("reviewed", "revised") : List.of(),
                trace.words().stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAConditionOnTheAnswerLetsAStepRunAfterARefusal(boolean answer, @TempDir Path folder) {
        Trace trace = Trace.in(folder);
        Workflow<Void, Void> release = Workflow.define("release", (w, nothing) -> {
            var ok = w.signal(OK);
            var text = ok.map(String::valueOf);
            w.task("reader", () -> trace.note("reader:" + ok.get()));
            w.task("part", () -> trace.note("part:" + text.get()));
            w.task("sorry").when(() -> !ok.get()).run(() -> trace.note("sorry:" + ok.get()));
            var branch = w.<Object>branch(
                    "branch",
                    () -> ok.get(),
                    () -> w.task("yes", () -> trace.note("yes:" + ok.get())),
                    () -> w.task("no", () -> trace.note("no:" + ok.get())));
            w.task("later").after(branch).run(() -> trace.note("later:" + ok.get()));
            return nothing;
        });
        Run<Void> run = workflows.start(release, null);
        run.send(OK, answer);
        run.result();
        assertEquals(
                answer
                        ? List.of("later:true", "part:true", "reader:true", "yes:true")
                        : List.of("no:false", "sorry:false"),
                trace.words().stream().sorted().toList());
    }
}
