package io.mobula.core.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ObjectId;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Message;
import io.mobula.core.message.Message.ResultAck.Verdict;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Precedence;
import io.mobula.core.message.Value;
import io.mobula.core.message.Work;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** Base of the tests of {@link OwnerTasks}, which records its effects in order. */
abstract class OwnerTasksFixture {
    record EmptyWork() implements Work, Value {
        @Override
        public long sizeBytes() {
            return 0;
        }
    }

    static final ProcessId SELF = ProcessId.driver(1);
    static final ProcessId ONE = ProcessId.node(1, 1);
    static final ProcessId TWO = ProcessId.node(2, 1);
    static final Shape SHAPE = new Shape(1, Demand.NONE, Shape.Anywhere.ANYWHERE);
    static final RefKey ARGUMENT = new RefKey(new ObjectId(7, 7), SELF, 77);
    static final Outcome VALUE = new Outcome.Inline(new EmptyWork(), List.of());
    static final Outcome THROWN = new Outcome.Failed(new Failure.Application(new EmptyWork(), List.of("a.B", "a.A")));

    final List<String> orders = new ArrayList<>();
    final OwnerTasks tasks = new OwnerTasks(new RecordingEffects());
    static final RetryRule ONCE = new RetryRule(1, List.of(), 0, 1, 0, Long.MAX_VALUE);

    long clockNanos;

    /** Processes to which sending fails, although their death is not reported yet. */
    final Set<ProcessId> unreachable = new HashSet<>();

    long numbers;
    long firstLost = Long.MAX_VALUE;

    final class RecordingEffects implements TaskEffects, TaskShell {
        @Override
        public TaskShell shell() {
            return this;
        }

        @Override
        public void queue(OwnedTask task) {
            orders.add("queue " + task.number);
        }

        @Override
        public void unqueue(OwnedTask task) {
            orders.add("unqueue " + task.number);
        }

        @Override
        public void queueCall(OwnedTask task, RepeatState repeat) {
            orders.add("call " + task.number + " " + repeat.getClass().getSimpleName());
        }

        @Override
        public void callWithdrawn(OwnedTask task) {
            orders.add("withdrawn " + task.number);
        }

        @Override
        public boolean push(OwnedTask task, ProcessId host, int attempt, int push) {
            orders.add("push " + task.number + " to " + host + " attempt " + attempt + " push " + push);
            return !unreachable.contains(host);
        }

        @Override
        public void send(ProcessId host, Message message) {
            switch (message) {
                case Message.Cancel cancel ->
                    orders.add("cancel " + cancel.task() + " push " + cancel.push() + (cancel.alone() ? " alone" : ""));
                case Message.Taken taken ->
                    orders.add("taken " + taken.upTo() + " of " + taken.delivered() + " for push " + taken.push());
                default -> throw new AssertionError("unexpected: " + message);
            }
        }

        @Override
        public void creditUnused(OwnedTask task, ProcessId host) {
            orders.add("credit unused");
        }

        @Override
        public void pushEnded(OwnedTask task, ProcessId host) {
            orders.add("ended at " + host);
        }

        @Override
        public void pushAnswered(OwnedTask task, ProcessId host) {
            pushEnded(task, host);
        }

        @Override
        public void lifeEnded(OwnedTask call) {}

        @Override
        public void pushRefused(OwnedTask task, ProcessId host, Message.Refused refused) {
            orders.add("refused push " + refused.push());
        }

        @Override
        public void acknowledge(@Nullable OwnedTask task, ProcessId host, Message.Result result, Verdict verdict) {
            orders.add("ack " + verdict);
        }

        @Override
        public void resolveMissingBytes(OwnedTask task, int index, RefKey ref, Outcome.Stored missed) {
            orders.add("resolve " + task.number + "[" + index + "] not at " + missed.at());
        }

        @Override
        public void resolveDeadRef(OwnedTask task, int index, RefKey ref, RefKey lost) {
            orders.add("resolve anew " + task.number + "[" + index + "]");
        }

        @Override
        public void remember(OwnedTask task, Outcome outcome) {
            orders.add("remember " + task.number);
        }

        @Override
        public void complete(OwnedTask task, Outcome outcome) {
            orders.add("complete " + task.number + " "
                    + (outcome instanceof Outcome.Failed(Failure failure)
                            ? failure.getClass().getSimpleName()
                            : "value"));
        }

        @Override
        public void element(OwnedStream stream, ProcessId from, Message.Emit emit) {
            orders.add("element " + emit.index() + " of push " + emit.push());
        }

        @Override
        public void dropElement(ProcessId from, Message.Emit emit) {
            orders.add("pass over " + emit.index() + " of push " + emit.push());
        }

        @Override
        public void restartElements(OwnedStream stream) {
            orders.add("anew");
        }

        @Override
        public long elementsLost(OwnedStream stream, ProcessId dead) {
            return firstLost;
        }

        @Override
        public long nowNanos() {
            return clockNanos;
        }

        @Override
        public void retryLater(OwnedTask task, int attempt, long delayNanos) {
            orders.add("retry attempt " + attempt + " after " + delayNanos);
        }
    }

    @AfterEach
    void invariantsHold() {
        tasks.validate();
    }

    OwnedTask task(int maxRetries, RetryRule rule, @Nullable Outcome... dependencies) {
        return task(new TaskOptions("t", SHAPE, maxRetries, rule, Precedence.NORMAL, Lifetime.JOB), dependencies);
    }

    OwnedTask named(String name) {
        return task(new TaskOptions(name, SHAPE, 0, RetryRule.NONE, Precedence.NORMAL, Lifetime.JOB));
    }

    /** A task that a detached actor submits. */
    OwnedTask detached() {
        return task(new TaskOptions("t", SHAPE, 0, RetryRule.NONE, Precedence.NORMAL, Lifetime.DETACHED));
    }

    private OwnedTask task(TaskOptions options, @Nullable Outcome... dependencies) {
        long number = ++numbers;
        var id = TaskId.root(SELF).child(number, 0);
        return new OwnedTask(
                SELF,
                number,
                id,
                SELF,
                options,
                new EmptyWork(),
                List.of(),
                List.of(),
                dependencies,
                Long.MAX_VALUE,
                0,
                "");
    }

    OwnedTask submitted(int maxRetries, RetryRule rule, @Nullable Outcome... dependencies) {
        OwnedTask task = task(maxRetries, rule, dependencies);
        tasks.handle(new TaskEvent.Submitted(task));
        return task;
    }

    /** A task that was pushed to node 1, with the recorded effects cleared. */
    OwnedTask pushed(int maxRetries, RetryRule rule) {
        OwnedTask task = submitted(maxRetries, rule);
        tasks.handle(new TaskEvent.Assigned(task, ONE));
        orders.clear();
        return task;
    }

    void result(ProcessId from, long task, int push, Outcome outcome) {
        tasks.handle(new TaskEvent.ResultArrived(from, new Message.Result(task, push, outcome, List.of(), 1)));
    }

    void expect(String... expected) {
        assertEquals(List.of(expected), orders);
        orders.clear();
        tasks.validate();
    }

    static TaskEvent cancel(long task) {
        return new TaskEvent.GivenUp(task, new Failure.Cancelled());
    }

    static Outcome storedAt(ProcessId place) {
        return new Outcome.Stored(new CopyKey(ARGUMENT, 1), place, 1 << 20, List.of());
    }

    /** The death of a process, blamed on this task. */
    static TaskEvent diedOf(OwnedTask task, TaskEvent.Blame blame) {
        return new TaskEvent.ProcessDied(ONE, "it was killed", List.of(task.pushId()), blame);
    }

    static TaskEvent died(ProcessId process) {
        return new TaskEvent.ProcessDied(process, "it was killed", List.of(), TaskEvent.Blame.SUSPECTED);
    }
}
