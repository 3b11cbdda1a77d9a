package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.text.Console;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import io.mobula.run.record.RecordJournal;
import io.mobula.serve.Serve;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;

/** The work of a {@link Soak}: three triggers, requests to a deployment, short programs, and scrapes of the metrics. */
final class SoakLoad implements Soak.Load {
    /** Ended runs are kept so briefly that the soak sees their deletion. */
    private static final Duration RUNS_KEPT = Duration.ofMinutes(3);

    /** The feed of run events is full within the first third of an hour. */
    private static final int EVENTS_KEPT = 500;

    private static final Duration EXECUTOR_END = Duration.ofSeconds(5);
    private static final Duration REQUEST_LIMIT = Duration.ofMinutes(1);

    record Text(String text) {}

    static final class Echo {
        Text answer(Text request) {
            return request;
        }
    }

    private final RepeatedWork repeated = new RepeatedWork(4);
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LocalCluster cluster;
    private final Mobula mobula;
    private long cursor = Journal.ABSENT;

    /** Held while a short program or its executor lives, whose threads and files would disturb a sample. */
    private final Object programRuns = new Object();

    SoakLoad(LocalCluster cluster) throws IOException, InterruptedException {
        this.cluster = cluster;
        mobula = Mobula.connect(cluster.options().withTaskOutput(ConnectOptions.TaskOutput.LEFT_ON_NODES));
        Path inbox = Files.createDirectories(cluster.folder().resolveSibling("inbox"));
        Workflows.on(mobula).keep(RUNS_KEPT, Bytes.gibi(1));
        Workflows.on(mobula).keepEvents(EVENTS_KEPT);
        var _ = Workflows.on(mobula).start(SoakWorkflows.REPORT, "first").result();
        Triggers triggers = Triggers.on(mobula);
        triggers.set(Trigger.every("often", Duration.ofSeconds(5)), SoakWorkflows.REPORT, "north");
        triggers.set(Trigger.after("reported", "report", RunStatus.State.SUCCEEDED), SoakWorkflows.NOTE, "after");
        triggers.set(Trigger.files("deliveries", inbox.toString()), SoakWorkflows.NOTE, "file");
        Serve serve = Serve.on(mobula).http(0);
        serve.deployment("echo", Echo.class)
                .maxOngoing(16)
                .post("/echo", Text.class, Echo::answer)
                .deploy(Echo::new);

        var echo = HttpRequest.newBuilder(serve.uri().resolve("/echo"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"text\": \"manta\"}"));
        var scrape = HttpRequest.newBuilder(URI.create(cluster.apiUrl() + "/metrics"))
                .header("Authorization", "Bearer " + cluster.token());
        send(scrape); // waits for the start of the control API
        repeated.repeat("requests", Duration.ofMillis(250), () -> send(echo));
        repeated.repeat("scrapes", Duration.ofSeconds(30), () -> send(scrape));
        repeated.repeat(
                "files",
                Duration.ofSeconds(30),
                () -> Files.writeString(inbox.resolve("delivery"), Instant.now().toString()));
    }

    @Override
    public void start() {
        repeated.repeat(
                "programs",
                Duration.ofMinutes(1),
                () -> undisturbed(() -> {
                    ChildProcess.plain(ShortProgram.class.getName(), cluster.environment())
                            .finish();
                    Thread.sleep(EXECUTOR_END);
                }));
    }

    @Override
    public void undisturbed(Soak.Work work) throws IOException, InterruptedException {
        synchronized (programRuns) {
            work.run();
        }
    }

    static final class ShortProgram {
        private ShortProgram() {}

        public static void main(String[] arguments) {
            try (Mobula mobula = Mobula.connect()) {
                mobula.submit(() -> System.out.println("A short program")).get();
                mobula.getAll(IntStream.range(0, 100)
                        .mapToObj(n -> mobula.submit(() -> new byte[n * 2_000]))
                        .toList());
            }
        }
    }

    private void send(HttpRequest.Builder request) throws IOException, InterruptedException {
        var answer = http.send(request.timeout(REQUEST_LIMIT).build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) throw new IOException("status " + answer.statusCode() + ": " + answer.body());
    }

    @Override
    public boolean finish(Console console) {
        repeated.finish();
        report(console);
        return repeated.hasSucceededWith("runs");
    }

    /** Also prints why runs have failed since the last call. */
    @Override
    public void report(Console console) {
        RunFeed.Page page = new RunFeed(RecordJournal.of(RunStorage.of(mobula))).after(cursor, Optional.empty());
        cursor = page.cursor();
        for (RunFeed.Event event : page.events()) {
            if (!event.isEnd()) continue;
            if (event.run().state() == RunSummary.State.SUCCEEDED) repeated.count("runs");
            else
                repeated.fail(
                        event.run().id() + " has not succeeded: " + event.run().note());
        }
        console.line(repeated.summary());
    }

    @Override
    public void close() {
        repeated.close();
        http.shutdownNow();
        mobula.close();
    }
}
