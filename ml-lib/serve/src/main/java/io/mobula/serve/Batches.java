package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.SecretMask;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Calls a method with a whole batch of inputs. If the method throws, it runs again with parts of the batch, so that only the inputs that cause the exception fail. */
final class Batches {
    /** The result of an input for which the method threw an exception. */
    record Failure(Throwable thrown) {}

    /** Takes a batch of inputs and returns one result for each, in the same order. */
    @FunctionalInterface
    interface Method {
        @Nullable
        Object on(List<Object> inputs) throws Exception;
    }

    /** Makes some inputs of a batch anew. */
    @FunctionalInterface
    private interface Parts {
        List<?> between(int from, int to);
    }

    private final Method method;
    private final Repeat repeat;

    /** Whether the inputs of a batch may run again after the method threw an exception. */
    enum Repeat {
        ALLOWED,
        FORBIDDEN;

        static Repeat of(Facts.Limits limits) {
            return limits.retries() > 0 ? ALLOWED : FORBIDDEN;
        }
    }

    Batches(Method method, Repeat repeat) {
        this.method = method;
        this.repeat = repeat;
    }

    /** Returns a result or a {@link Failure} for each input, in order. If the method throws, each half of the batch runs again separately, down to single inputs. */
    List<@Nullable Object> run(List<?> inputs) throws InterruptedException {
        return run(inputs, inputs::get);
    }

    /** Like {@link #run(List)}, for inputs that the method may change. A repeat gets them from a copy in the object store. */
    List<@Nullable Object> runKeepingCopy(List<?> inputs) throws InterruptedException {
        if (repeat == Repeat.FORBIDDEN || inputs.size() < 2 || inputs.stream().allMatch(String.class::isInstance))
            return run(inputs);
        ObjectRef<List<Object>> copy = Mobula.current().put(new ArrayList<Object>(inputs));
        try {
            return runParts(inputs, (from, to) -> copy.get().subList(from, to));
        } finally {
            copy.release();
        }
    }

    /** @param again makes the input with an index anew for a repeat, because the method may have changed it */
    List<@Nullable Object> run(List<?> inputs, IntFunction<?> again) throws InterruptedException {
        return runParts(
                inputs, (from, to) -> IntStream.range(from, to).mapToObj(again).toList());
    }

    private List<@Nullable Object> runParts(List<?> inputs, Parts again) throws InterruptedException {
        var results = new ArrayList<@Nullable Object>(inputs.size());
        run(inputs, again, results);
        return results;
    }

    private void runAgain(int count, Parts again, List<@Nullable Object> results) throws InterruptedException {
        run(again.between(results.size(), results.size() + count), again, results);
    }

    private void run(List<?> inputs, Parts again, List<@Nullable Object> results) throws InterruptedException {
        Object given;
        try {
            given = method.on(new ArrayList<>(inputs)); // a copy, because the method may change its list
        } catch (InterruptedException e) {
            throw e; // the call was cancelled: do not run the inputs again
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            Failures.rethrowIfLost(e);
            int half = inputs.size() / 2;
            if (half == 0 || repeat == Repeat.FORBIDDEN) {
                // A refusal may quote the input of one client, and would blame the others.
                Throwable masked = SecretMask.ofProcess()
                        .apply(
                                half > 0 && e instanceof BadRequest
                                        ? new IllegalStateException("The method refused an input of its batch", e)
                                        : e);
                for (int i = 0; i < inputs.size(); i++) results.add(new Failure(masked));
            } else {
                runAgain(half, again, results);
                runAgain(inputs.size() - half, again, results);
            }
            return;
        }
        if (given instanceof List<?> list && list.size() == inputs.size()) {
            results.addAll(list);
            return;
        }
        String got = given instanceof List<?> list ? list.size() + " results" : "no list";
        var failure = new Failure(new IllegalStateException("The batched method returned " + got + " for "
                + inputs.size() + " inputs. It must return a list with one result for each input, in the same order."));
        for (int i = 0; i < inputs.size(); i++) results.add(failure);
    }
}
