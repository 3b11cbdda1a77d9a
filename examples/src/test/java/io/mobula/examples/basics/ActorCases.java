package io.mobula.examples.basics;

import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import io.mobula.api.util.ActorPool;
import io.mobula.api.util.DistributedQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/** The code of {@code docs/guides/actors.md}. */
final class ActorCases {
    static class Counter implements Restorable<Long> {
        private long count;

        long add(long amount) {
            return count += amount;
        }

        @Override
        public Long snapshot() {
            return count;
        }

        @Override
        public void restore(Long state) {
            count = state;
        }
    }

    /** Its long call ends only after it was asked to stop, so it needs a second concurrency group. */
    static class Trainer {
        private final Semaphore stop = new Semaphore(0);

        String train() throws InterruptedException {
            stop.acquire();
            return "the training has stopped early";
        }

        void stopEarly() {
            stop.release();
        }
    }

    static class Model {
        String label(String review) {
            return review.contains("good") ? "positive" : "negative";
        }
    }

    private ActorCases() {}

    static void run(Mobula mobula) {
        order(mobula);
        detached(mobula);
        restarts(mobula);
        groups(mobula);
        pool(mobula);
        queue(mobula);
    }

    private static void order(Mobula mobula) {
        ActorHandle<ArrayList<String>> log = mobula.start(ArrayList::new);
        ObjectRef<String> computed = mobula.submit(() -> "second");
        log.send(lines -> lines.add("first"));
        log.send(lines -> lines.add(computed.get())); // waits for the task
        log.send(lines -> lines.add("third")); // waits behind the call before it
        IO.println(log.call(lines -> String.join(", ", lines)).get());
    }

    private static void detached(Mobula mobula) {
        ActorBuilder lasting = mobula.actor().name("visits").detached().maxRestarts(-1);
        ActorHandle<Counter> visits = lasting.getOrStart(Counter.class, Counter::new);
        IO.println("visit " + visits.call(c -> c.add(1)).get());
    }

    private static void restarts(Mobula mobula) {
        ActorHandle<Counter> counter =
                mobula.actor().maxRestarts(3).maxRetries(3).start(Counter::new);
        counter.stop().get();
    }

    private static void groups(Mobula mobula) {
        ActorHandle<Trainer> trainer =
                mobula.actor().concurrencyGroup("control", 1).start(Trainer::new);
        ObjectRef<String> result = trainer.call(Trainer::train); // occupies the default group
        trainer.withGroup("control").send(Trainer::stopEarly); // runs beside it
        IO.println(result.get());
    }

    private static void pool(Mobula mobula) {
        List<String> reviews = List.of("good food", "cold soup", "good wine");
        try (ActorPool<Model> models = ActorPool.start(mobula, mobula.actor().cpus(0.5), 2, Model::new)) {
            var labels = new ArrayList<String>();
            for (String label : models.map(reviews, Model::label)) labels.add(label);
            IO.println(labels);
        }
    }

    private static void queue(Mobula mobula) {
        try (DistributedQueue<String> pages = DistributedQueue.start(mobula.actor(), 2)) {
            ObjectRef<Void> crawler = mobula.submit(() -> {
                for (String page : List.of("home", "news", "shop", "END")) pages.put(page);
            });
            for (String page = pages.take(); !page.equals("END"); page = pages.take()) IO.println("index " + page);
            crawler.get();
        }
    }
}
