package io.mobula.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Mobula;
import io.mobula.run.log.Digests;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Command;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Measures how soon a webhook starts its run, and what many triggers cost while none fires. The cluster has one node. */
final class TriggerCosts {
    private static final Benchmark STORED = new Benchmark(
            "triggers, webhook stored, p99",
            Unit.MILLISECONDS,
            "300 in 20 s, until the answer that the run is on disk");
    private static final Benchmark MEDIAN =
            new Benchmark("triggers, webhook running, median", Unit.MILLISECONDS, "the same until its first task runs");
    private static final Benchmark RUNNING =
            new Benchmark("triggers, webhook running, p99", Unit.MILLISECONDS, "the same");
    private static final Benchmark FIRST = new Benchmark(
            "triggers, webhook running, first",
            Unit.MILLISECONDS,
            "one request before those, to processes that are new");
    private static final Benchmark COMMAND_MEDIAN = new Benchmark(
            "triggers, webhook to command, median",
            Unit.MILLISECONDS,
            "300 in 20 s, until the program of its first step runs");
    private static final Benchmark COMMAND =
            new Benchmark("triggers, webhook to command, p99", Unit.MILLISECONDS, "the same");
    private static final Benchmark NONE = new Benchmark(
            "triggers, idle CPU without", Unit.MILLISECONDS, "for each second, in all processes of the cluster");
    private static final Benchmark MANY = new Benchmark(
            "triggers, idle CPU with 10,000", Unit.MILLISECONDS, "the same with schedules that are not due");
    static final List<Benchmark> ALL = Stream.of(
                    List.of(STORED, MEDIAN, RUNNING, FIRST, COMMAND_MEDIAN, COMMAND),
                    RunEndDelays.ALL,
                    RenameDelays.ALL,
                    List.of(NONE, MANY))
            .flatMap(List::stream)
            .toList();

    private static final int REQUESTS = 300;
    private static final Duration SPAN = Duration.ofSeconds(20);
    private static final Duration SETTLE = Duration.ofSeconds(15);
    private static final int TRIGGERS = 10_000;
    private static final String SECRET = "a secret for the benchmark";

    record Order(int number) {}

    private record Sent(long atMillis, long answeredMillis, String run) {}

    /** The milliseconds after its request at which each run was on disk, and at which its step read the clock. */
    private record Delays(long first, List<Long> stored, List<Long> running) {}

    /** A class of its own, so that nodes need not initialise the list of benchmarks. */
    private static final class Work {
        static final Workflow<Order, Long> CLOCK =
                Workflow.durable("clock", Order.class, (w, _) -> w.task("read", () -> System.currentTimeMillis()));
        static final Workflow<Order, Long> DATE =
                Workflow.durable("date", Order.class, (w, _) -> w.task("read", () -> readDate()));

        private static long readDate() throws Exception {
            byte[] nanos = Command.of("sh", "-c", "date +%s%N >now")
                    .output("now")
                    .call()
                    .files()
                    .get("now");
            return TimeUnit.NANOSECONDS.toMillis(Long.parseLong(new String(nanos, UTF_8).strip()));
        }
    }

    private TriggerCosts() {}

    static void measure(List<Benchmark> chosen, Results results) throws IOException, InterruptedException {
        if (Stream.of(STORED, MEDIAN, RUNNING, FIRST).anyMatch(chosen::contains)) {
            Delays delays = webhooks(Work.CLOCK);
            results.add(FIRST.name(), (double) delays.first());
            results.add(STORED.name(), percentile(delays.stored(), 99));
            results.add(MEDIAN.name(), percentile(delays.running(), 50));
            results.add(RUNNING.name(), percentile(delays.running(), 99));
        }
        if (Stream.of(COMMAND_MEDIAN, COMMAND).anyMatch(chosen::contains)) {
            Delays delays = webhooks(Work.DATE);
            results.add(COMMAND_MEDIAN.name(), percentile(delays.running(), 50));
            results.add(COMMAND.name(), percentile(delays.running(), 99));
        }
        if (RunEndDelays.ALL.stream().anyMatch(chosen::contains)) RunEndDelays.measure(results);
        if (RenameDelays.ALL.stream().anyMatch(chosen::contains)) RenameDelays.measure(results);
        if (Stream.of(NONE, MANY).anyMatch(chosen::contains)) idle(results);
    }

    private static Delays webhooks(Workflow<Order, Long> clock) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.startControlNodes(1, 2);
                Mobula mobula = Mobula.connect(cluster.options());
                HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            mobula.secrets().set("hook", SECRET);
            Triggers.on(mobula).set(Trigger.webhook("orders", "hook"), clock);
            Thread.sleep(SETTLE);
            URI uri = URI.create(cluster.apiUrl() + "/api/v1/webhooks/orders");
            Workflows workflows = Workflows.on(mobula);
            long first = millisUntilTask(workflows, clock, send(http, uri, -1).join());

            // Requests leave on time, whether or not the earlier ones have been answered.
            var answers = new ArrayList<CompletableFuture<Sent>>();
            long startNanos = System.nanoTime();
            for (int i = 0; i < REQUESTS; i++) {
                TimeUnit.NANOSECONDS.sleep(startNanos + SPAN.toNanos() * i / REQUESTS - System.nanoTime());
                answers.add(send(http, uri, i));
            }
            List<Sent> sent = answers.stream().map(CompletableFuture::join).toList();
            if (sent.stream().map(Sent::run).distinct().count() != REQUESTS)
                throw new IOException("Not every request has a run of its own");
            return new Delays(
                    first,
                    sent.stream()
                            .map(one -> one.answeredMillis() - one.atMillis())
                            .toList(),
                    sent.stream()
                            .map(one -> millisUntilTask(workflows, clock, one))
                            .toList());
        } catch (CompletionException failed) {
            throw new IOException("A webhook has failed: " + failed.getCause(), failed);
        }
    }

    private static double percentile(List<Long> millis, int percent) {
        return (double) millis.stream().sorted().toList().get(Math.ceilDiv(millis.size() * percent, 100) - 1);
    }

    private static long millisUntilTask(Workflows workflows, Workflow<Order, Long> clock, Sent sent) {
        return workflows.find(clock, sent.run()).orElseThrow().result() - sent.atMillis();
    }

    private static CompletableFuture<Sent> send(HttpClient http, URI uri, int number) {
        byte[] body = ("{\"number\": " + number + "}").getBytes(UTF_8);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("X-Hub-Signature-256", "sha256=" + Digests.hex(Digests.hmac(SECRET.getBytes(UTF_8), body)))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        long atMillis = System.currentTimeMillis();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(answer -> {
            long answeredMillis = System.currentTimeMillis();
            if (answer.statusCode() != 200) throw new IllegalStateException(answer.body());
            return new Sent(
                    atMillis,
                    answeredMillis,
                    JsonMapper.shared().readTree(answer.body()).get("run").asString());
        });
    }

    private static void idle(Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.startControlNodes(1, 2)) {
            results.add(NONE.name(), cpuMillisPerSecond(cluster));
            try (Mobula mobula = Mobula.connect(cluster.options())) {
                Workflows.on(mobula).register(Work.CLOCK);
                setSchedules(Triggers.on(mobula));
                if (Triggers.on(mobula).list().size() != TRIGGERS)
                    throw new IOException("Not all triggers were stored");
            }
            results.add(MANY.name(), cpuMillisPerSecond(cluster));
        }
    }

    private static void setSchedules(Triggers triggers) {
        int month = LocalDate.now(ZoneOffset.UTC).plusMonths(6).getMonthValue();
        try (var setters = Executors.newFixedThreadPool(64)) {
            for (int i = 0; i < TRIGGERS; i++) {
                var trigger = Trigger.cron("t" + i, i % 60 + " " + i % 24 + " * " + month + " *", ZoneOffset.UTC);
                setters.execute(() -> triggers.setJson(trigger, Work.CLOCK.name(), Optional.of("{\"number\": 0}")));
            }
        }
    }

    private static double cpuMillisPerSecond(LocalCluster cluster) throws InterruptedException {
        Thread.sleep(SETTLE);
        List<ProcessHandle> processes = cluster.process().descendants().toList();
        long before = cpuMillis(processes);
        Thread.sleep(SPAN);
        return (cpuMillis(processes) - before) / (double) SPAN.toSeconds();
    }

    static long cpuMillis(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
    }
}
