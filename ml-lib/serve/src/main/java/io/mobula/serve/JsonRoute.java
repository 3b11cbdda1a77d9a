package io.mobula.serve;

import io.mobula.serve.Batches.Repeat;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.KeyedObjects;
import io.mobula.serve.replica.Results;
import io.mobula.serve.replica.RouteInput;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A route as a replica runs it, with the user's object. It reads the body of a request, calls the user's code and returns the HTTP answer; exceptions become answers, too. */
interface JsonRoute {
    RouteKey key();

    /** Answers a single request. */
    Answer one(RouteRequest request);

    /** Answers a batch of requests, with one answer for each in the same order. */
    default List<Answer> many(List<RouteRequest> requests, Repeat repeat) throws InterruptedException {
        return requests.stream().map(this::one).toList();
    }

    /** The user's function of a route, applied to the user's object. Only the input is missing. */
    @FunctionalInterface
    interface Applied {
        @Nullable
        Object on(Object input) throws Exception;

        @SuppressWarnings("unchecked") // the builder's types have checked it
        static Applied of(Route<?, ?, ?> body, Object user) {
            var typed = (Route<Object, Object, Object>) body;
            return input -> typed.on(KeyedObjects.resolve(user), input);
        }
    }

    record Single(RouteKey key, RouteInput type, Applied applied) implements JsonRoute {
        @Override
        public Answer one(RouteRequest request) {
            try {
                return Results.answer(applied.on(type.read(request)));
            } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
                return Failures.of(key, type, request, e);
            }
        }
    }

    record Batched(RouteKey key, RouteInput type, Applied applied) implements JsonRoute {
        @Override
        public Answer one(RouteRequest request) {
            try {
                return many(List.of(request), Repeat.FORBIDDEN).getFirst();
            } catch (InterruptedException e) {
                return Failures.of(key.name(), e);
            }
        }

        @Override
        public List<Answer> many(List<RouteRequest> requests, Repeat repeat) throws InterruptedException {
            boolean mayRepeat = repeat == Repeat.ALLOWED && requests.size() > 1;
            var inputs = new ArrayList<Object>(requests.size());
            var taken = new ArrayList<RouteRequest>(requests.size());
            var refused = new ArrayList<@Nullable Answer>(requests.size());
            for (RouteRequest request : requests) {
                try {
                    inputs.add(read(request, mayRepeat));
                    taken.add(request);
                    refused.add(null);
                } catch (RuntimeException e) {
                    refused.add(Failures.of(key.name(), e));
                }
            }
            List<@Nullable Object> results = inputs.isEmpty()
                    ? List.of()
                    : new Batches(applied::on, repeat).run(inputs, index -> read(taken.get(index), mayRepeat));
            var answers = new ArrayList<Answer>(requests.size());
            int next = 0;
            for (int i = 0; i < requests.size(); i++) {
                Answer own = refused.get(i);
                answers.add(own != null ? own : answer(requests.get(i), results.get(next++)));
            }
            return List.copyOf(answers);
        }

        /** In a batch, a method that takes the bytes gets a copy, so that a repeat can have the original. */
        private Object read(RouteRequest request, boolean mayRepeat) {
            Object input = type.read(request);
            boolean hasBody = input instanceof Media || input instanceof WebRequest;
            return mayRepeat && hasBody
                    ? type.read(request.withBody(request.body().clone()))
                    : input;
        }

        private Answer answer(RouteRequest request, @Nullable Object result) {
            if (result instanceof Batches.Failure(Throwable thrown)) return Failures.of(key, type, request, thrown);
            return Failures.answered(key.name(), () -> Results.answer(result));
        }
    }
}
