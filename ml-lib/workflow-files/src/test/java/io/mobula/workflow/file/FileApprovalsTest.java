package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.StepStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The steps of a workflow file that an approval guards. */
class FileApprovalsTest extends RunningFileTests {
    @Test
    void aStepThatComesAfterAnApprovalRunsOnlyIfThatIsGiven() {
        for (boolean answer : List.of(true, false)) {
            Run<Object> run = start("""
                    name: job
                    steps:
                      ok: {signal: {type: boolean}}
                      review: {steps: {inner: {signal: {type: boolean}}}}
                      late: {signal: {type: boolean, at-most: 1ms}}
                      verdict: {value: "${{ steps.ok }}"}
                      a: {after: ok, value: 1}
                      b: {after: review, join: none-failed, when: "${{ run.id != '' }}", value: 2}
                      c: {after: late, value: 3}
                      d: {after: ok, join: all-done, value: 4}
                      e: {after: ok, when: "${{ not steps.verdict }}", value: 5}
                      end:
                        join: all-done
                        value: "${{ steps.a ?? 0 }}${{ steps.b ?? 0 }}${{ steps.c ?? 0 }}${{ steps.d ?? 0 }}${{ steps.e ?? 0 }}"
                    """, Map.of());
            for (String name : List.of("ok", "inner")) run.send(Signal.of(name, Boolean.class), answer);
            assertEquals(answer ? "12040" : "00045", run.result(LIMIT));
            run.retryFrom("end");
            assertEquals(answer ? "12040" : "00045", run.result(LIMIT));
        }
    }

    @Test
    void aStepThatReadsAnApprovalNeedsItUnlessAConditionOnTheAnswerChoosesTheStep() {
        for (boolean answer : List.of(true, false)) {
            Run<Object> run = start("""
                    name: job
                    steps:
                      ok: {signal: {type: boolean}}
                      review: {steps: {inner: {signal: {type: boolean}}}, result: "${{ steps.inner ?? false }}"}
                      verdict: {value: "${{ steps.ok }}"}
                      reader: {command: &say [echo, "${{ steps.ok }}"]}
                      later: {after: ok, command: *say}
                      indirect: {command: [echo, "${{ steps.verdict }}"]}
                      reviewed: {after: review, command: [echo]}
                      audit: {join: all-done, command: *say}
                      audited: {after: ok, when: "${{ steps.audit != '' }}", command: [echo]}
                      sorry: {when: "${{ not steps.ok }}", steps: {tell: {command: *say}}}
                      close: {after: sorry, command: *say}
                      either: {after: [ok, sorry], join: none-failed, command: [echo]}
                      choice:
                        after: ok
                        switch: ${{ steps.ok }}
                        cases: {true: {yes: {command: *say}}}
                        default: {no: {command: *say}}
                      chosen: {after: [ok, choice], command: [echo]}
                      work: {steps: {nothing: {value: 1}}, finally: {clean: {command: *say}}}
                    """, Map.of());
            for (String name : List.of("ok", "inner")) run.send(Signal.of(name, Boolean.class), answer);
            var _ = run.result(LIMIT);
            List<String> ran = run.steps().stream()
                    .filter(step -> step.state() == StepStatus.State.SUCCEEDED)
                    .map(step -> step.path().substring(step.path().lastIndexOf('/') + 1))
                    .toList();
            assertTrue(ran.containsAll(List.of("audit", "clean")), ran::toString);
            for (String step : List.of("reader", "later", "indirect", "reviewed", "audited", "either", "yes", "chosen"))
                assertEquals(answer, ran.contains(step), step);
            for (String step : List.of("tell", "close", "no")) assertEquals(!answer, ran.contains(step), step);
        }
    }

    @Test
    void aGroupOfStepsIsRefusedIfAnApprovalInItIs() {
        for (boolean answer : List.of(true, false)) {
            Run<Object> run = start("""
                    name: job
                    steps:
                      review: {steps: {legal: &ask {signal: {type: boolean}}, boss: *ask}}
                      stage: {steps: {test: *ask, build: {value: 1}}, result: "${{ steps.build }}"}
                      gate: {steps: {door: *ask, note: {after: door, value: 1}}}
                      each: {for-each: [a, b], steps: {one: *ask}}
                      late: {steps: {never: {signal: {type: boolean, at-most: 1ms}}, other: {value: 1}}}
                      a: {after: review, value: 1}
                      b: {after: stage, when: "${{ steps.stage == 1 }}", value: 2}
                      c: {after: gate, join: none-failed, value: 3}
                      d: {after: each, value: 4}
                      e: {after: late, value: 5}
                      f: {after: each, when: "${{ steps.each[0] or steps.each[1] }}", value: 6}
                      g: {after: review, join: all-done, value: 7}
                      end:
                        join: all-done
                        value: "${{ steps.a ?? 0 }}${{ steps.b ?? 0 }}${{ steps.c ?? 0 }}${{ steps.d ?? 0 }}${{ steps.e ?? 0 }}${{ steps.f ?? 0 }}${{ steps.g ?? 0 }}"
                    """, Map.of());
            for (String name : List.of("boss", "one")) run.send(Signal.of(name, Boolean.class), true);
            for (String name : List.of("legal", "test", "door", "one"))
                run.send(Signal.of(name, Boolean.class), answer);
            assertEquals(answer ? "1234067" : "0000067", run.result(LIMIT));
            run.retryFrom("end");
            assertEquals(answer ? "1234067" : "0000067", run.result(LIMIT));
        }
    }

    @Test
    void anAssertionOfARefusedApprovalFailsTheRun() {
        Run<Object> run = start("""
                name: job
                steps:
                  ok: {signal: {type: boolean, at-most: 1ms}}
                  needed: {after: ok, assert: "${{ steps.ok ?? false }}", message: Nobody has approved}
                """, Map.of());
        assertContains("Nobody has approved", failure(run));
    }
}
