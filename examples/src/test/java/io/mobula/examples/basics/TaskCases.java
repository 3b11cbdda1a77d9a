package io.mobula.examples.basics;

import io.mobula.api.Isolation;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Outcome;
import io.mobula.api.Retry;
import io.mobula.api.TaskBuilder;
import io.mobula.api.TaskContext;
import io.mobula.api.error.MobulaException;
import io.mobula.api.resource.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The code of {@code docs/guides/tasks.md}, and that of {@code debugging.md}. */
final class TaskCases {
    private TaskCases() {}

    static void run(Mobula mobula) {
        dependencies(mobula);
        asCompleted(mobula);
        batches(mobula);
        IO.println("the sum is " + mobula.submit(() -> sum(mobula, 1, 10_000)).get());
        resources(mobula);
        errors(mobula);
        retries(mobula);
        cancel(mobula);
        stream(mobula);
        isolated(mobula);
        explain(mobula);
    }

    private static void dependencies(Mobula mobula) {
        ObjectRef<String> page = mobula.submit(() -> "to be or not to be");
        ObjectRef<String[]> words = mobula.submit(() -> page.get().split(" "));
        ObjectRef<Integer> count = words.map(array -> array.length);
        IO.println("the page has " + count.get() + " words");
    }

    private static void asCompleted(Mobula mobula) {
        var squares = new ArrayList<ObjectRef<Integer>>();
        for (int n : List.of(1, 2, 3)) squares.add(mobula.submit(() -> n * n));
        for (ObjectRef<Integer> square : mobula.asCompleted(squares)) IO.println("got " + square.get());
    }

    private static void batches(Mobula mobula) {
        List<Integer> numbers = IntStream.range(0, 100_000).boxed().toList();
        List<Long> squares = mobula.map(numbers, n -> (long) n * n);
        IO.println("the last square is " + squares.getLast());

        Stream<Integer> frames = Stream.iterate(0, frame -> frame + 1);
        try (Stream<byte[]> images = mobula.mapLazily(frames, frame -> render(frame))) {
            IO.println("sizes: " + images.limit(3).map(image -> image.length).toList());
        }
    }

    private static byte[] render(int frame) {
        return new byte[1_000 + frame % 2];
    }

    static long sum(Mobula mobula, long from, long to) {
        if (to - from < 1_000) return LongStream.rangeClosed(from, to).sum();
        long middle = (from + to) / 2;
        ObjectRef<Long> left = mobula.submit(() -> sum(mobula, from, middle));
        ObjectRef<Long> right = mobula.submit(() -> sum(mobula, middle + 1, to));
        return left.get() + right.get();
    }

    private static void resources(Mobula mobula) {
        TaskBuilder rendering = mobula.task().name("render").cpus(1).memory(Bytes.mebi(20));
        ObjectRef<byte[]> image = rendering.submit(() -> render(7));
        image.get();
    }

    private static void errors(Mobula mobula) {
        for (String text : List.of("12", "twelve")) {
            ObjectRef<Integer> number = mobula.task().name("parse").submit(() -> Integer.parseInt(text));
            switch (number.outcome()) {
                case Outcome.Success<Integer>(Integer value) -> IO.println("parsed " + value);
                case Outcome.Failure<Integer>(MobulaException error) -> IO.println("skipped: " + error.getCause());
            }
        }
    }

    private static void retries(Mobula mobula) {
        TaskBuilder download = mobula.task().retry(Retry.times(3).on(IOException.class));
        ObjectRef<String> page = download.submit(() -> {
            int attempt = TaskContext.current().attempt();
            if (attempt < 3) throw new IOException("the server is busy");
            return "downloaded in attempt " + attempt;
        });
        IO.println(page.get());
    }

    private static void cancel(Mobula mobula) {
        ObjectRef<Void> search = mobula.submit(() -> {
            TaskContext context = TaskContext.current();
            for (int frame = 0; !context.isCancelled(); frame++) render(frame);
        });
        search.cancel();
        if (search.outcome() instanceof Outcome.Failure<Void> failure)
            IO.println(failure.error().code());
    }

    private static void stream(Mobula mobula) {
        try (ObjectStream<Double> losses = mobula.stream(emitter -> {
            for (int epoch = 1; epoch <= 1_000; epoch++) emitter.emit(1.0 / epoch);
        })) {
            for (double loss : losses) {
                IO.println("loss " + loss);
                if (loss < 0.6) break; // closing the stream stops the task
            }
        }
    }

    private static void isolated(Mobula mobula) {
        Isolation ownJvm = Isolation.process().heap(Bytes.gibi(2));
        ObjectRef<byte[]> image = mobula.task().isolated(ownJvm).submit(() -> render(7));
        image.get();
    }

    private static void explain(Mobula mobula) {
        ObjectRef<Void> load = mobula.task().name("load").submit(() -> Thread.sleep(Duration.ofHours(1)));
        ObjectRef<String> fit = mobula.task().name("fit").after(load).submit(() -> "a model");
        IO.println(fit.explain().summary() + ": " + fit.explain().reasons());
        load.cancel();
    }
}
