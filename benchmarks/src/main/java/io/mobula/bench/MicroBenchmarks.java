package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Ready;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Ray's microbenchmarks, each with the same unit and batch, on the cluster that the environment names. Arguments: a {@link Selection}, and a {@link Timing}.
 *
 * <p>Refs that are not used any more are left to the garbage collector, as in a program that does nothing about them.
 *
 * <p>Source: {@code ray/_private/ray_perf.py} of Ray 2.60.
 */
final class MicroBenchmarks {
    private static final int BATCH = 1_000;
    private static final int CLIENTS = 4;
    private static final int CLIENT_TASKS = 10_000;
    private static final int CLIENT_CALLS = 5_000;
    private static final int PUTTING_TASKS = 10;
    private static final int REFS = 10_000;
    private static final int GROUPS = 100;
    private static final int THREADS = 16;
    private static final int LARGE = 100 << 20;
    private static final int MIDDLE = 10 << 20;

    /** Gigabytes that Ray's benchmark counts for an array of {@link #LARGE} numbers. */
    private static final double GIGABYTES_OF_LARGE = 0.8;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Mobula mobula;
    private final Selection selection;
    private final Timing timing;

    /** The "n" in the names of the benchmarks: half the number of CPUs, as in Ray. */
    private final int n = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private MicroBenchmarks(Mobula mobula, Selection selection, Timing timing) {
        this.mobula = mobula;
        this.selection = selection;
        this.timing = timing;
    }

    public static void main(String[] arguments) throws Exception {
        try (Mobula mobula = Mobula.connect()) {
            var timing = Timing.parse(arguments);
            new MicroBenchmarks(mobula, Selection.parse(arguments[0]), timing).run();
        }
    }

    /** One execution of the measured operation. */
    @FunctionalInterface
    private interface Step {
        void run() throws Exception;
    }

    /** An actor whose calls answer at once. */
    static final class Server {
        byte[] value() {
            return ok();
        }

        byte[] valueFor(int ignored) {
            return ok();
        }
    }

    /** An actor whose calls return a {@link CompletionStage}. */
    static final class AsyncServer {
        CompletionStage<byte[]> value() {
            return CompletableFuture.completedFuture(ok());
        }

        CompletionStage<byte[]> valueFor(int ignored) {
            return CompletableFuture.completedFuture(ok());
        }
    }

    /** An actor that submits tasks and calls other actors. */
    static final class Client {
        int tasks(int count) {
            Mobula mobula = Mobula.current();
            return mobula.getAll(IntStream.range(0, count)
                            .mapToObj(_ -> mobula.submit(MicroBenchmarks::ok))
                            .toList())
                    .size();
        }

        int calls(List<ActorHandle<Server>> servers, int each) {
            List<ObjectRef<byte[]>> refs = new ArrayList<>();
            for (ActorHandle<Server> server : servers)
                for (int i = 0; i < each; i++) refs.add(server.call(Server::value));
            return Mobula.current().getAll(refs).size();
        }

        int callsWithArgument(ActorHandle<Server> server, int count) {
            Mobula mobula = Mobula.current();
            ObjectRef<Integer> argument = mobula.put(0);
            List<ObjectRef<byte[]>> refs = new ArrayList<>();
            for (int i = 0; i < count; i++) refs.add(server.call(it -> it.valueFor(argument.get())));
            return mobula.getAll(refs).size();
        }

        int asyncCalls(List<ActorHandle<AsyncServer>> servers, int each) {
            List<ObjectRef<byte[]>> refs = new ArrayList<>();
            for (ActorHandle<AsyncServer> server : servers)
                for (int i = 0; i < each; i++) refs.add(server.callAsync(AsyncServer::value));
            return Mobula.current().getAll(refs).size();
        }
    }

    private static byte[] ok() {
        return new byte[] {'o', 'k'};
    }

    /** Creates an array and fills it, because pages that were never written cost nothing to read. */
    private static long[] written(int length) {
        var array = new long[length];
        Arrays.fill(array, 1);
        return array;
    }

    private void run() throws Exception {
        objects();
        tasks();
        actors();
        manyActors();
        asyncActors();
        measure("placement group create/removal", GROUPS, this::groups);
    }

    private void objects() throws Exception {
        ObjectRef<Integer> value = mobula.put(0);
        measure("single client get calls (Plasma Store)", 1, value::get);
        measure("single client put calls (Plasma Store)", 1, () -> {
            var _ = mobula.put(0);
        });
        measure("multi client put calls (Plasma Store)", PUTTING_TASKS * 100.0, () -> {
            all(
                    PUTTING_TASKS,
                    () -> mobula.submit(() -> {
                        for (int i = 0; i < 100; i++) {
                            var _ = Mobula.current().put(i);
                        }
                        return 100;
                    }));
        });
        if (selection.has("single client put gigabytes")) {
            long[] large = written(LARGE);
            measure("single client put gigabytes", GIGABYTES_OF_LARGE, () -> {
                var _ = mobula.put(large);
            });
        }
        measure("single client tasks and get batch", 1, () -> all(BATCH, () -> mobula.submit(MicroBenchmarks::ok)));
        measure("multi client put gigabytes", PUTTING_TASKS * GIGABYTES_OF_LARGE, () -> {
            all(
                    PUTTING_TASKS,
                    () -> mobula.submit(() -> {
                        for (int i = 0; i < 10; i++) {
                            var _ = Mobula.current().put(written(MIDDLE));
                        }
                        return 10;
                    }));
        });
        if (selection.has("single client get object containing 10k refs")) {
            ObjectRef<List<ObjectRef<Integer>>> refs = mobula.submit(() -> {
                List<ObjectRef<Integer>> made = new ArrayList<>();
                for (int i = 0; i < REFS; i++) made.add(Mobula.current().put(1));
                return made;
            });
            measure("single client get object containing 10k refs", 1, refs::get);
        }
    }

    private void tasks() throws Exception {
        measure("single client wait 1k refs", 1, () -> {
            List<ObjectRef<byte[]>> pending = IntStream.range(0, BATCH)
                    .mapToObj(_ -> mobula.submit(MicroBenchmarks::ok))
                    .toList();
            while (!pending.isEmpty()) {
                Ready<byte[]> ready = mobula.await(pending, 1, TIMEOUT);
                pending = ready.pending();
            }
        });
        measure(
                "single client tasks sync",
                1,
                () -> mobula.submit(MicroBenchmarks::ok).get());
        measure("single client tasks async", BATCH, () -> all(BATCH, () -> mobula.submit(MicroBenchmarks::ok)));
        if (!selection.has("multi client tasks async")) return;
        List<ActorHandle<Client>> clients = start(CLIENTS, Client::new);
        measure(
                "multi client tasks async",
                (double) CLIENTS * CLIENT_TASKS,
                () -> mobula.getAll(clients.stream()
                        .map(client -> client.call(it -> it.tasks(CLIENT_TASKS)))
                        .toList()));
    }

    private void actors() throws Exception {
        ActorHandle<Server> actor = start(1, Server::new).getFirst();
        measure("1:1 actor calls sync", 1, () -> actor.call(Server::value).get());
        measure("1:1 actor calls async", BATCH, () -> all(BATCH, () -> actor.call(Server::value)));
        ActorHandle<Server> threaded = mobula.actor()
                .resources(Resources.none())
                .maxConcurrency(THREADS)
                .start(Server::new);
        measure("1:1 actor calls concurrent", BATCH, () -> all(BATCH, () -> threaded.call(Server::value)));
    }

    private void manyActors() throws Exception {
        List<ActorHandle<Server>> servers = start(n, Server::new);
        List<ActorHandle<Client>> clients = start(n, Client::new);
        ActorHandle<Client> client = clients.getFirst();
        measure(
                "1:n actor calls async",
                (double) CLIENT_CALLS * n,
                () -> client.call(it -> it.calls(servers, CLIENT_CALLS)).get());
        measure("n:n actor calls async", (double) CLIENTS * CLIENT_CALLS, () -> {
            all(
                    CLIENTS,
                    () -> mobula.submit(() -> {
                        List<ObjectRef<byte[]>> refs = new ArrayList<>();
                        for (int i = 0; i < CLIENT_CALLS; i++)
                            refs.add(servers.get(i % servers.size()).call(Server::value));
                        return Mobula.current().getAll(refs).size();
                    }));
        });
        measure("n:n actor calls with arg async", (double) BATCH * n, () -> {
            List<ObjectRef<Integer>> ends = new ArrayList<>();
            for (int i = 0; i < n; i++) {
                ActorHandle<Server> server = servers.get(i);
                ends.add(clients.get(i).call(it -> it.callsWithArgument(server, BATCH)));
            }
            mobula.getAll(ends);
        });
    }

    private void asyncActors() throws Exception {
        List<ActorHandle<AsyncServer>> servers = start(n, AsyncServer::new);
        ActorHandle<AsyncServer> actor = servers.getFirst();
        measure(
                "1:1 async-actor calls sync",
                1,
                () -> actor.callAsync(AsyncServer::value).get());
        measure("1:1 async-actor calls async", BATCH, () -> all(BATCH, () -> actor.callAsync(AsyncServer::value)));
        measure("1:1 async-actor calls with args async", BATCH, () -> {
            List<ObjectRef<byte[]>> refs = new ArrayList<>();
            for (int i = 0; i < BATCH; i++) {
                int number = i;
                refs.add(actor.callAsync(it -> it.valueFor(number)));
            }
            mobula.getAll(refs);
        });
        ActorHandle<Client> client = start(1, Client::new).getFirst();
        measure(
                "1:n async-actor calls async",
                (double) CLIENT_CALLS * n,
                () -> client.call(it -> it.asyncCalls(servers, CLIENT_CALLS)).get());
        measure("n:n async-actor calls async", (double) CLIENTS * CLIENT_CALLS, () -> {
            all(
                    CLIENTS,
                    () -> mobula.submit(() -> {
                        List<ObjectRef<byte[]>> refs = new ArrayList<>();
                        for (int i = 0; i < CLIENT_CALLS; i++)
                            refs.add(servers.get(i % servers.size()).callAsync(AsyncServer::value));
                        return Mobula.current().getAll(refs).size();
                    }));
        });
    }

    /** Creates all groups at once, then removes them. Each reservation blocks, so it has its own thread. */
    private void groups() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var pending = IntStream.range(0, GROUPS)
                    .mapToObj(_ -> threads.submit(() ->
                            mobula.group().bundles(1, Resources.cpus(0.001)).reserve(TIMEOUT)))
                    .toList();
            List<PlacementGroup> groups = new ArrayList<>();
            for (var group : pending) groups.add(group.get());
            groups.forEach(PlacementGroup::close);
        }
    }

    /** Starts actors that reserve no CPU, like those in Ray's benchmark. */
    private <A> List<ActorHandle<A>> start(int count, io.mobula.api.ActorFactory<A> factory) {
        return IntStream.range(0, count)
                .mapToObj(_ -> mobula.actor().resources(Resources.none()).<A>start(factory))
                .toList();
    }

    private <T> void all(int count, Supplier<ObjectRef<T>> one) {
        mobula.getAll(IntStream.range(0, count).mapToObj(_ -> one.get()).toList());
    }

    /** @param units the number of units that one step counts as */
    private void measure(String name, double units, Step step) throws Exception {
        if (!selection.has(name)) return;
        long calls = 0;
        for (long start = System.nanoTime(); Timing.secondsSince(start) < timing.warmUpSeconds(); calls++) step.run();
        long batch = calls / 10 + 1;
        for (int repeat = 0; repeat < timing.repeats(); repeat++) {
            long start = System.nanoTime();
            long done = 0;
            while (Timing.secondsSince(start) < timing.seconds()) {
                for (int i = 0; i < batch; i++) step.run();
                done += batch;
            }
            Results.report(name, units * done / Timing.secondsSince(start));
        }
    }
}
