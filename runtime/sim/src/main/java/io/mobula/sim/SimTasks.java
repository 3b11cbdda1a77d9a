package io.mobula.sim;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.id.TaskId.ObjectKind;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Precedence;
import io.mobula.core.message.Urgency;
import io.mobula.core.object.RefEvent;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;
import io.mobula.core.owner.Shape.Anywhere;
import io.mobula.core.owner.TaskEvent;
import io.mobula.core.owner.TaskOptions;
import io.mobula.core.task.NumberBlocks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Submits the tasks of a simulated process, keeps their results by task number, and counts their holders. */
final class SimTasks {
    /** Application failures are tried again once. */
    static final RetryRule RULE = new RetryRule(1, List.of(), 1_000_000, 2, 0, Long.MAX_VALUE);

    /** One retry after a long delay, during which the task may be cancelled or lose an argument. */
    private static final RetryRule LATER = new RetryRule(RULE.times(), List.of(), 300_000_000, 2, 0, Long.MAX_VALUE);

    private static final int ONE_IN = 4;

    private static final Shape ONE_CPU =
            new Shape(1, new Demand(List.of(new Demand.Amount("cpu", Demand.UNIT))), Anywhere.ANYWHERE);

    private static final int NUMBERS_PER_BLOCK = 3;
    private static final List<Urgency> URGENCIES = List.of(Urgency.values());
    private static final int DEPTHS = 4;

    private final ProcessId self;
    private final SimProcess process;
    private final SimWorld world;
    private final TreeMap<Long, SimResult> results = new TreeMap<>();
    private final TreeMap<Integer, Long> turns = new TreeMap<>();
    private final TreeMap<String, Shape> shapes = new TreeMap<>();
    /** The last block of task numbers that was taken. */
    private long runs;

    /** The count of numbers used from the current block. */
    private int used = NUMBERS_PER_BLOCK;

    SimTasks(SimProcess process, SimWorld world) {
        this.self = process.self();
        this.process = process;
        this.world = world;
    }

    Map<Long, SimResult> results() {
        return results;
    }

    /** Submits a task for one CPU. Its arguments are results of this process, or arguments of the parent task. */
    SimResult submit(Script script, List<SimResult> arguments, int maxRetries, long deadlineNanos) {
        return submit(script, arguments, new Route(ONE_CPU, maxRetries, rule()), deadlineNanos);
    }

    /** Submits a task that depends on another owner's ref, and drops its result. */
    void submitAfter(RefKey ref, Script its, List<SimResult> arguments) {
        var taken = new SimResult(ref, its, arguments, 2, Long.MAX_VALUE, ONE_CPU);
        process.reader().ask(ref, taken::complete);
        var script = new Script(1 + its.seed(), 1_000_000, 0, List.of(), Script.Refs.IGNORES);
        SimResult result = submit(script, List.of(taken), 3, Long.MAX_VALUE);
        world.submitted(result);
        result.onEnd(() -> drop(result));
    }

    /** Submits a task that captures another owner's ref and reads it, and drops its result. */
    void submitWith(RefKey ref, long seed) {
        var script = new Script(5 * seed + 1, 1_000_000, 0, List.of(), Script.Refs.READS);
        long number = number(ONE_CPU);
        TaskId id = TaskId.root(self).child(number, script.seed());
        var key = new RefKey(id.object(ObjectKind.RESULT, 0), self, number);
        var result = new SimResult(key, script, List.of(), 3, Long.MAX_VALUE, ONE_CPU);
        results.put(number, result);
        world.submitted(result);
        process.core().refs().accept(new RefEvent.LocalHoldAdded(ref));
        result.onEnd(() -> {
            process.core().refs().accept(new RefEvent.LocalHoldDropped(ref));
            drop(result);
        });
        var options = new TaskOptions("task", ONE_CPU, 3, RULE, Precedence.NORMAL, Lifetime.JOB);
        process.core()
                .tasks()
                .submit(new OwnedTask(
                        self,
                        number,
                        id,
                        self,
                        options,
                        script,
                        List.of(ref),
                        List.of(),
                        new Outcome[0],
                        Long.MAX_VALUE,
                        0,
                        result));
    }

    /** Submits a child of a running body. The id is given, so that it is the same when the body runs again. */
    SimResult submitChild(TaskId id, Script script, List<SimResult> arguments) {
        return submit(Optional.of(id), script, arguments, new Route(ONE_CPU, 2, RULE), Long.MAX_VALUE);
    }

    SimResult submit(
            Script script, List<SimResult> arguments, int maxRetries, long deadlineNanos, SimResources.Kind kind) {
        Shape shape = shapes.computeIfAbsent(
                kind.toString(),
                _ -> new Shape(shapes.size() + 2, kind.demand(), kind.strategy(), SimResources.share(self)));
        return submit(script, arguments, new Route(shape, maxRetries, rule()), deadlineNanos);
    }

    private RetryRule rule() {
        return results.size() % ONE_IN == 0 ? LATER : RULE;
    }

    /** The shape and retry limits of a task. */
    private record Route(Shape shape, int maxRetries, RetryRule rule) {}

    SimResult call(ActorSpec actor, String lane, Script script, List<SimResult> arguments, long deadlineNanos) {
        Shape shape = shape(new Shape.ActorLane(actor.id(), lane), Demand.NONE);
        var route = new Route(shape, actor.policy().maxTaskRetries(), RetryRule.NONE);
        return submit(script, arguments, route, deadlineNanos);
    }

    SimResult callRoute(String lane, Script script, long deadlineNanos) {
        Shape shape = shape(new Shape.ActorLane(SimRoute.ID, lane), Demand.NONE);
        return submit(script, List.of(), new Route(shape, SimRoute.MAX_RETRIES, RetryRule.NONE), deadlineNanos);
    }

    SimResult submitIn(BundleId bundle, Script script, int maxRetries) {
        Shape shape = shape(new Shape.InBundle(bundle), ONE_CPU.demand());
        return submit(script, List.of(), new Route(shape, maxRetries, rule()), Long.MAX_VALUE);
    }

    private Shape shape(Shape.Target target, Demand demand) {
        return shapes.computeIfAbsent(target.toString(), _ -> new Shape(shapes.size() + 2, demand, target));
    }

    /** The next task number. Uses only a few numbers of each block, so that a few tasks reach all shards. */
    private long number(Shape shape) {
        if (shape.isCall()) {
            long first = runs + 1;
            runs += process.core().tasks().size();
            used = NUMBERS_PER_BLOCK;
            return NumberBlocks.first(process.core().tasks().runOfLane(first, shape));
        }
        if (used == NUMBERS_PER_BLOCK) {
            runs++;
            used = 0;
        }
        return NumberBlocks.first(runs) + used++;
    }

    private SimResult submit(Script script, List<SimResult> arguments, Route route, long deadlineNanos) {
        return submit(Optional.empty(), script, arguments, route, deadlineNanos);
    }

    private SimResult submit(
            Optional<TaskId> child, Script script, List<SimResult> arguments, Route route, long deadlineNanos) {
        int maxRetries = route.maxRetries();
        long number = number(route.shape());
        TaskId id = child.orElseGet(() -> TaskId.root(self).child(number, script.seed()));
        var ref = new RefKey(id.object(ObjectKind.RESULT, 0), self, number);
        var result = new SimResult(ref, script, arguments, maxRetries, deadlineNanos, route.shape());
        results.put(number, result);
        var known = new Outcome[arguments.size()];
        for (int i = 0; i < known.length; i++) known[i] = arguments.get(i).outcome();
        for (Outcome outcome : known) {
            if (!(outcome instanceof Outcome.Failed)) continue;
            result.complete(outcome);
            return result;
        }
        arguments.forEach(this::hold);
        var options =
                new TaskOptions("task", route.shape(), maxRetries, route.rule(), precedence(number), Lifetime.JOB);
        if (route.shape().isCall()) result.turn = turns.merge(route.shape().number(), 1L, Long::sum);
        List<RefKey> refs = arguments.stream().map(argument -> argument.ref).toList();
        var task = new OwnedTask(
                self, number, id, self, options, script, refs, refs, known, deadlineNanos, result.turn, result);
        process.core()
                .tasks()
                .submit(script.elements() == 0 ? task : SimStreamConsumer.of(task, known, process, world));
        for (int i = 0; i < known.length; i++) {
            if (known[i] != null) continue;
            SimResult argument = arguments.get(i);
            int index = i;
            argument.onEnd(() ->
                    process.core().tasks().tell(new TaskEvent.DependencyEnded(number, index, argument.outcome())));
        }
        if (deadlineNanos != Long.MAX_VALUE) {
            process.later(
                    deadlineNanos - process.nowNanos(),
                    "deadline of " + result,
                    () -> process.core().tasks().tell(new TaskEvent.GivenUp(number, new Failure.DeadlinePassed())));
        }
        return result;
    }

    /** Varies urgency and depth by task number, so that some tasks overtake others. */
    private static Precedence precedence(long number) {
        return new Precedence(URGENCIES.get((int) (number % URGENCIES.size())), (int) (number % DEPTHS));
    }

    /** Holds an argument's ref until its task ends. A ref of this process also enters the reference table. */
    private void hold(SimResult argument) {
        if (argument.owner().equals(self)) {
            escape(argument);
            argument.holders++;
        } else {
            process.core().refs().accept(new RefEvent.LocalHoldAdded(argument.ref));
        }
    }

    void escape(SimResult result) {
        if (result.escaped) return;
        result.escaped = true;
        process.core().refs().accept(new RefEvent.Escaped(result.ref));
        if (result.outcome() != null) process.core().refs().accept(new RefEvent.Sealed(result.ref, result.outcome()));
        // Its user had released it before it escaped.
        if (result.holders == 0) process.core().refs().accept(new RefEvent.LocalHoldDropped(result.ref));
    }

    /** Removes one holder. The ref's local hold ends with the last one. */
    void drop(SimResult result) {
        if (!result.owner().equals(self)) process.core().refs().accept(new RefEvent.LocalHoldDropped(result.ref));
        else if (--result.holders == 0 && result.escaped)
            process.core().refs().accept(new RefEvent.LocalHoldDropped(result.ref));
    }

    /** Whether this process owns the ref and has freed it. A rerun task may carry such refs. */
    boolean hasFreed(RefKey ref) {
        return ref.owner().equals(self) && result(ref).freed;
    }

    SimResult result(RefKey ref) {
        SimResult result = results.get(ref.run());
        if (result == null) throw new IllegalStateException(ref + " was never submitted");
        return result;
    }
}
