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
import tools.jackson.databind.json.JsonMapper;

/** Measures how soon a webhook starts its run, and what many triggers cost while none fires. The cluster has one node. */
final class TriggerCosts {
    private static final Benchmark STORED =
            Benchmark.millis("triggers, webhook stored, p99", "300 in 20 s, until the answer that the run is on disk");
    private static final Benchmark MEDIAN =
            Benchmark.millis("triggers, webhook running, median", "the same until its first task runs");
    private static final Benchmark RUNNING = Benchmark.millis("triggers, webhook running, p99", "the same");
    private static final Benchmark FIRST =
            Benchmark.millis("triggers, webhook running, first", "one request before those, to processes that are new");
    private static final Benchmark COMMAND_MEDIAN = Benchmark.millis(
            "triggers, webhook to command, median", "300 in 20 s, until the program of its first step runs");
    private static final Benchmark COMMAND = Benchmark.millis("triggers, webhook to command, p99", "the same");
    private static final Benchmark NONE =
            Benchmark.millis("triggers, idle CPU without", "for each second, in all processes of the cluster");
    private static final Benchmark MANY =
            Benchmark.millis("triggers, idle CPU with 10,000", "the same with schedules that are not due");
    static final List<Part> PARTS = List.of(
            new Part(List.of(STORED, MEDIAN, RUNNING, FIRST), (_, results) -> toTask(results)),
            new Part(List.of(COMMAND_MEDIAN, COMMAND), (_, results) -> toCommand(results)),
            RunEndDelays.PART,
            RenameDelays.PART,
            new Part(List.of(NONE, MANY), (_, results) -> idle(results)));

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

    private static void toTask(Results results) throws IOException, InterruptedException {
        Delays delays = webhooks(Work.CLOCK);
        results.add(FIRST, (double) delays.first());
        results.add(STORED, percentile(delays.stored(), 99));
        results.add(MEDIAN, percentile(delays.running(), 50));
        results.add(RUNNING, percentile(delays.running(), 99));
    }

    private static void toCommand(Results results) throws IOException, InterruptedException {
        Delays delays = webhooks(Work.DATE);
        results.add(COMMAND_MEDIAN, percentile(delays.running(), 50));
        results.add(COMMAND, percentile(delays.running(), 99));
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

    static double percentile(List<Long> millis, int percent) {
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
            results.add(NONE, cpuMillisPerSecond(cluster));
            try (Mobula mobula = Mobula.connect(cluster.options())) {
                Workflows.on(mobula).register(Work.CLOCK);
                setSchedules(Triggers.on(mobula));
                if (Triggers.on(mobula).list().size() != TRIGGERS)
                    throw new IOException("Not all triggers were stored");
            }
            results.add(MANY, cpuMillisPerSecond(cluster));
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
