package io.mobula.run.exec;

import io.mobula.api.error.MobulaException;
import io.mobula.run.cache.ArgumentDigests;
import io.mobula.run.cache.Orders;
import io.mobula.run.cache.StaticValues;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.lang.reflect.Array;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Guards against results that follow the order of a set, which each JVM chooses anew. Code that pairs such a result
 * with the set by position would give it to other items.
 *
 * <p>Thread safety: any thread.
 */
final class OrderCheck {
    /** The entry with the process that has begun the run. */
    private static final String PROCESS = StepPaths.entry("", "process");

    private static final String REMEDY = "Sort the set, or let the task return a map from each item to its result";

    /** Whether this process has recorded all steps, so that sets have the order which they had then. */
    private final boolean isSameProcess;

    private final AtomicBoolean processIsNoted;

    OrderCheck(LiveRun run) {
        Optional<String> first =
                run.history.take(PROCESS).map(entry -> entry.began().step().detail());
        this.isSameProcess = first.map(run.services.storage().process()::equals).orElseGet(run.history::isEmpty);
        this.processIsNoted = new AtomicBoolean(first.isPresent() || !isSameProcess);
    }

    /** Call it before a step whose result may depend on the order of a set. */
    void noteProcess(Scope scope) {
        if (!processIsNoted.getAndSet(true))
            LocalSteps.remember(scope, PROCESS, scope.run.services.storage().process());
    }

    boolean isSameProcess() {
        return isSameProcess;
    }

    /**
     * Ends the run if the result may follow another order of a set than the present one.
     *
     * @param isRecorded whether an earlier execution of the run has ended the step
     */
    void checkResult(Scope scope, StepHistory step, RunEvent.Step identity, TaskCode code, boolean isRecorded) {
        RunEvent.Began began = step.began();
        if (!(step.last() instanceof RunEvent.Succeeded(var _, Value result, var _, var _, var _))) return;
        boolean hasOtherOrder = new StepDifference(began.step(), identity).hasOtherOrder();
        if (!(hasOtherOrder || code.mayListStaticSet())
                || !iteratesElsewhere(scope, code)
                || scope.run.replay.isKeptByUser(step.path(), began.generation())) return;
        if (hasOtherOrder
                && (Orders.mayShowIn(result, code.setUse().iterations() > 0, scope.values())
                        || !Collections.disjoint(listSizes(scope, result), code.setSizes(scope))))
            throw scope.run.replay.stop(
                    step.path(),
                    "it has got a set or map in another order than it has in this JVM, and its result may show that order. "
                            + REMEDY);
        if (!code.mayListStaticSet()) return;
        noteProcess(scope);
        boolean ranHere = scope.run.services.storage().isEmbedded() && (isSameProcess || !isRecorded);
        if (!ranHere && !Collections.disjoint(listSizes(scope, result), staticSizes(scope, code)))
            throw scope.run.replay.stop(
                    step.path(),
                    "it may have returned a list in the order of a static set or map, which differs in each JVM. "
                            + REMEDY);
    }

    private static List<Integer> staticSizes(Scope scope, TaskCode code) {
        return code.setUse().statics().stream()
                .flatMapToInt(field -> StaticValues.sizeIfUnordered(field, scope.program.getClassLoader()).stream())
                .filter(size -> size > 1)
                .boxed()
                .toList();
    }

    /** Whether the workflow may iterate over a set outside this task. */
    private static boolean iteratesElsewhere(Scope scope, TaskCode code) {
        return scope.setUse
                .map(all -> all.iterations() > code.setUse().iterations())
                .orElse(true);
    }

    /** The sizes of the lists and arrays in a result; empty if the decider cannot load it. */
    private static Set<Integer> listSizes(Scope scope, Value result) {
        var sizes = new HashSet<Integer>();
        if (result.sizeBytes() > ArgumentDigests.MAX_LOADED_BYTES) return sizes;
        try {
            var _ = scope.values().digest(scope.values().load(result), part -> {
                if (part instanceof List<?> list) sizes.add(list.size());
                if (part.getClass().isArray()) sizes.add(Array.getLength(part));
                return part;
            });
        } catch (MobulaException | LinkageError onlyForTasks) {
            // Then the code between the steps cannot pair it with a set either.
        }
        return sizes;
    }
}
