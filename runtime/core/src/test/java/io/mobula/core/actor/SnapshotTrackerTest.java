package io.mobula.core.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ObjectId;
import io.mobula.core.actor.SnapshotTracker.Answering;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SnapshotTrackerTest {
    private static final ProcessId ANN = ProcessId.driver(1);
    private static final ProcessId BOB = ProcessId.driver(2);

    private record Numbered(long sizeBytes) implements Value {}

    private final List<String> orders = new ArrayList<>();
    private final SnapshotTracker<CallKey> life = life(Answering.WHEN_SAVED);

    private SnapshotTracker<CallKey> life(Answering answering) {
        return new SnapshotTracker<>(answering, new SavingEffects<>() {
            @Override
            public void save(long number, Opaque snapshot) {
                orders.add("save " + number);
            }

            @Override
            public void answer(CallKey call, Outcome outcome) {
                orders.add("answer " + call.number());
            }

            @Override
            public void lost(CallKey call, Outcome held) {
                orders.add("lost " + call.number());
            }

            @Override
            public void refused(CallKey call, String why) {
                orders.add("refused " + call.number() + " " + why);
            }

            @Override
            public void answerInstead(CallKey call, Outcome held, Outcome failure) {
                orders.add("failure for " + call.number());
            }

            @Override
            public void takeLater() {
                orders.add("take later");
            }
        });
    }

    private static CallKey call(ProcessId caller, long number) {
        return new CallKey(caller, 1, number);
    }

    private static SavedAnswer answer(CallKey call) {
        return answer(call, new Outcome.Inline(new Numbered(call.number()), List.of()));
    }

    private static SavedAnswer answer(CallKey call, Outcome outcome) {
        return new SavedAnswer(call, new ObjectId(7, call.number()), outcome);
    }

    private static Outcome failure() {
        return new Outcome.Failed(new Failure.Application(new Numbered(0), List.of("a.Failure")));
    }

    private OptionalLong run(CallKey call) {
        life.begins(call, false);
        return life.ended(answer(call), call);
    }

    private List<SavedAnswer> take() {
        List<SavedAnswer> told = life.beginSnapshot();
        life.taken(new Opaque(new byte[1]));
        life.validate();
        return told;
    }

    private List<String> ordered() {
        var latest = List.copyOf(orders);
        orders.clear();
        return latest;
    }

    @Test
    void anAnswerIsSentOnceItsSnapshotIsSaved() {
        CallKey call = call(ANN, 1);
        assertEquals(OptionalLong.of(1), run(call));
        assertEquals(List.of(answer(call)), take());
        assertEquals(List.of("save 1"), ordered());
        life.saved(1);
        assertEquals(List.of("answer 1"), ordered());
    }

    @Test
    void oneSaveIsOnItsWayAtATimeAndTheNextCoversTheRest() {
        run(call(ANN, 1));
        take();
        run(call(ANN, 2));
        take();
        run(call(ANN, 3));
        take();
        assertEquals(List.of("save 1"), ordered());
        life.saved(1);
        assertEquals(List.of("answer 1", "save 3"), ordered());
        life.saved(3);
        assertEquals(List.of("answer 2", "answer 3"), ordered());
    }

    @Test
    void oneSnapshotCoversAllThatHadEnded() {
        run(call(ANN, 1));
        OptionalLong second = run(call(BOB, 2));
        assertFalse(life.isTaken(second.getAsLong()));
        assertEquals(2, take().size());
        assertTrue(life.isTaken(second.getAsLong()));
    }

    @Test
    void aCallThatEndsDuringASnapshotWaitsForTheNext() {
        run(call(ANN, 1));
        life.beginSnapshot();
        assertEquals(OptionalLong.of(2), run(call(ANN, 2)));
        life.taken(new Opaque(new byte[1]));
        life.saved(1);
        assertEquals(List.of("save 1", "answer 1"), ordered());
        assertEquals(1, life.held());
    }

    @Test
    void aRepeatedCallGetsTheAnswerOfAnEarlierLifeUntilItsCallerHasIt() {
        CallKey call = call(ANN, 1);
        life.restore(4, List.of(answer(call)));
        life.begins(call, true);
        assertEquals(Optional.of(answer(call).outcome()), life.ofEarlierLife(call));
        assertEquals(List.of(answer(call)), take(), "the next life may need it too");
        life.forgotten(call);
        assertEquals(List.of(), take());
    }

    @Test
    void aRepeatedCallThatBouncesGetsItsAnswerInYetAnotherLife() {
        CallKey call = call(ANN, 1);
        life.restore(4, List.of(answer(call)));
        life.forgotten(call);
        assertEquals(List.of(answer(call)), take());
    }

    @Test
    void aNewCallAcknowledgesEarlierAnswersInItsLane() {
        CallKey had = call(ANN, 1);
        CallKey repeated = call(ANN, 2);
        var otherLane = new CallKey(ANN, 2, 3);
        CallKey others = call(BOB, 4);
        life.restore(4, List.of(answer(had), answer(repeated), answer(otherLane), answer(others)));
        life.begins(repeated, true);
        life.begins(call(ANN, 5), false);
        assertEquals(List.of(answer(repeated), answer(otherLane), answer(others)), take());
    }

    @Test
    void nothingIsKeptForACallerThatDied() {
        life.restore(4, List.of(answer(call(ANN, 1)), answer(call(BOB, 1))));
        run(call(ANN, 2));
        life.begins(call(ANN, 3), false);
        life.callersDied(ANN::equals);
        life.ended(answer(call(ANN, 3)), call(ANN, 3));
        assertEquals(List.of(answer(call(BOB, 1))), take());
    }

    @Test
    void anOutdatedLifeHoldsUnsavedAnswersUntilTheActorIsDead() {
        run(call(ANN, 1));
        take();
        life.outdated();
        run(call(ANN, 2));
        take();
        assertEquals(List.of("save 1"), ordered());
        life.actorDied();
        assertEquals(List.of("lost 1", "lost 2"), ordered());
    }

    @Test
    void aLostLifeGivesItsUnsavedCallsBack() {
        run(call(ANN, 1));
        take();
        life.lifeLost();
        run(call(ANN, 2));
        take();
        assertEquals(List.of("save 1", "lost 1", "lost 2"), ordered());
    }

    @Test
    void aCallBeingSavedWhenTheActorDiesIsAnsweredIfTheSaveSucceeds() {
        run(call(ANN, 1));
        take();
        run(call(ANN, 2));
        life.actorDied();
        life.saved(1);
        assertEquals(List.of("save 1", "answer 1", "lost 2"), ordered());
    }

    @Test
    void aSnapshotOfADeadActorIsNotSaved() {
        run(call(ANN, 1));
        life.beginSnapshot();
        life.actorDied();
        life.taken(new Opaque(new byte[1]));
        life.validate();
        assertEquals(List.of("lost 1"), ordered());
    }

    @Test
    void aSnapshotThatCannotBeKeptFailsItsCalls() {
        CallKey call = call(ANN, 1);
        run(call);
        take();
        life.refused(1, "too large");
        life.failed(call, call, failure());
        life.failed(call, call, failure());
        assertEquals(List.of("save 1", "refused 1 too large", "failure for 1"), ordered());
        assertEquals(List.of(answer(call, failure())), take(), "repeated, it fails again and does not run");
    }

    @Test
    void theNextLifeReportsALocallyStoredAnswerAsLost() {
        CallKey call = call(ANN, 1);
        var ref = new RefKey(new ObjectId(7, 1), ANN, 1);
        life.begins(call, false);
        life.ended(answer(call, new Outcome.Stored(new CopyKey(ref, 1), BOB, 1 << 20, List.of())), call);
        var told = assertInstanceOf(Outcome.Failed.class, take().getFirst().outcome());
        assertEquals(new Failure.CopyLost(ref, ANN, Failure.CopyLost.Why.NO_TASK), told.failure());
    }

    @Test
    void withAnIntervalAnswersLeaveAtOnceAndOneSnapshotFollows() {
        SnapshotTracker<CallKey> seldom = life(Answering.AT_ONCE);
        for (int i = 1; i < 3; i++)
            assertEquals(OptionalLong.empty(), seldom.ended(answer(call(ANN, i)), call(ANN, i)));
        assertEquals(List.of("answer 1", "take later", "answer 2"), ordered());
        seldom.isDue();
        seldom.ended(answer(call(ANN, 3)), call(ANN, 3));
        assertEquals(List.of("answer 3", "take later"), ordered());
    }
}
