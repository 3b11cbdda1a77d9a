package io.mobula.compatibility;

import com.sun.net.httpserver.HttpServer;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Priority;
import io.mobula.api.resource.Bytes;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.Backfills;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.AfterFailure;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetLocation;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Catalog;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.Command;
import io.mobula.workflow.Content;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.HttpCall;
import io.mobula.workflow.Models;
import io.mobula.workflow.Partition;
import io.mobula.workflow.Partitions;
import io.mobula.workflow.Pool;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.VersionedFolder;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * Wrote {@code f9ca2fbd-shop.zip} with that release: an embedded program with waiting runs and many kinds of data. The
 * stored data names these records and lambdas, so they must not change.
 */
final class EarlierShop {
    /** The place where the data was written. A test unpacks it elsewhere, and never uses this folder. */
    static final Path ROOT = Path.of("/srv/shop");

    static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    static final LocalDate FIRST = LocalDate.of(2025, 3, 3);
    static final byte[] BINARY = {(byte) 0xff, 0, (byte) 0xfe};

    /** Contents above 1 MiB have a stored form of their own. */
    static final int LARGE_BYTES = 1_100_000;

    static final Signal<Boolean> GO = Signal.of("go", Boolean.class);
    static final Signal<String> NOTE = Signal.of("note", String.class);

    static final ArtifactStore STORE = ArtifactStore.folder(ROOT.resolve("store"));
    static final Catalog CATALOG = Catalog.at(ROOT.toString())
            .with("orders", AssetLocation.of("orders.csv").csv("delimiter", ";"))
            .store("store");

    static final Command REPORT = Command.of("sh", "-c", "echo $WORD >report.txt; test ! -e fail")
            .environment("WORD", "kept")
            .output("report.txt", STORE);
    static final Command BOXED = REPORT.keepAfterFailure().image("localhost/shop:1");
    static final Command PACK = Command.of("sh", "-c", "cat small; cp small copy; cp large twin; echo listed >list.txt")
            .file("small", BINARY)
            .file("large", Content.of(new byte[LARGE_BYTES]))
            .output("copy")
            .output("twin")
            .output("list.txt", STORE)
            .keepAfterFailure();

    static final Asset DAILY =
            Asset.named("daily").partitions(Partitions.days(FIRST, BERLIN).until(FIRST.plusDays(2)));
    static final Asset REGIONS = Asset.named("regions")
            .partitions(Partitions.named("north", "south"))
            .maxAge(Duration.ofDays(40_000));

    /** Fails if {@link #GO} is false. Only {@code afterFailure} then ends its wait for {@link #NOTE}. */
    private static final Workflow<String, String> ORDER = Workflow.define("order", String.class, (w, customer) -> {
        var greeting = w.task("greet", () -> "for " + customer.get());
        var go = w.task("go").after(greeting).signal(GO);
        var note = w.task("note").after(greeting).signal(NOTE);
        var accepted = w.task("accept", () -> {
            if (!go.get()) throw new IOException("the order is refused");
            return Catalog.current().toString();
        });
        return w.task("ship", () -> note.get() + " " + greeting.get() + " with the " + accepted.get());
    });

    static final Workflow<String, String> STOPPING = ORDER.afterFailure(AfterFailure.STOP);
    static final Workflow<String, String> WITH_OPTIONS = ORDER.afterFailure(AfterFailure.CANCEL)
            .catalog(CATALOG)
            .pool(Pool.slots("orders", 5))
            .poolKey(customer -> "key of " + customer)
            .slotsPerKey(2)
            .priority(Priority.HIGH);

    /** A cluster loads the workflow of a run from its saved value. An embedded program does so only for such an input. */
    record Parts(
            Command boxed,
            Command reporting,
            Command packing,
            HttpCall.Upload upload,
            Asset regions,
            Catalog catalog,
            Workflow<String, String> withOptions,
            Workflow<String, String> stopping) {}

    static final Parts PARTS = new Parts(
            BOXED,
            REPORT.keepAfterFailure(),
            PACK,
            HttpCall.postJson("http://shop.invalid/in", "").withBody(Content.of(BINARY)),
            REGIONS,
            CATALOG,
            WITH_OPTIONS,
            STOPPING);

    static final Workflow<Parts, Parts> HOLD = Workflow.durable("hold", Parts.class, (w, parts) -> {
        Parts copy = w.task("copy", () -> parts);
        return w.signal(GO) ? parts : copy;
    });

    record Outputs(Command.Result packed, Command.Result printed, Command.Result secret, HttpCall.Answer fetched) {}

    private static final Workflow<Void, Command.Result> PACKING =
            Workflow.define("packing", Void.class, (w, _) -> w.task("pack", PACK));

    static final Workflow<String, Outputs> FETCH = Workflow.durable("fetch", String.class, (w, address) -> {
        Command.Result packed = w.task("inner").workflow(PACKING, null);
        Command.Result printed = w.task("print", Command.of("echo", "text"));
        Command.Result secret = w.task("reveal", Command.of("printenv", "KEY").withSecrets(Map.of("KEY", "shop-key")));
        HttpCall.Answer fetched = w.task("get", HttpCall.get(address));
        w.task("measure", () -> packed.output().sizeBytes() + fetched.body().sizeBytes());
        w.signal(GO);
        return new Outputs(packed, printed, secret, fetched);
    });

    static final Workflow<Void, String> SALES = Workflow.define("sales", Void.class, (w, _) -> {
        w.task("load").produces(DAILY).run(() -> {
            AssetOutput.of(DAILY).metadata("rows", 12).check("not empty", CheckLevel.BLOCK, true);
            return "sales of " + Partition.current().key();
        });
        return w.task("sum")
                .reads("daily")
                .produces("total")
                .run(() -> "sum of " + Partition.inputs("daily").keySet());
    });

    /** Only registered, because it needs a container engine to run. */
    static final Workflow<Void, Command.Result> CONTAINER = Workflow.<Void, Command.Result>define(
                    "container",
                    Void.class,
                    (w, _) -> w.task("report").produces(REGIONS).run(BOXED))
            .catalog(CATALOG)
            .afterFailure(AfterFailure.CONTINUE)
            .description("Reports in a container")
            .label("team", "sales");

    static final Workflow<String, String> NIGHT =
            Workflow.durable("night", String.class, (w, region) -> region + " " + w.scheduledFor());

    static final Trigger NIGHTS =
            Trigger.cron("nights", "30 2 * * *", BERLIN).overlap(Overlap.SKIP).startPaused();
    static final List<Trigger> OTHER_TRIGGERS = List.of(
            Trigger.changed("changed", "notes").startPaused(),
            Trigger.deadline("late", "nights", Duration.ofHours(2)).startPaused(),
            Trigger.webhook("webhook", "shop-key"));
    static final Trigger FRESH = Trigger.stale("fresh", "total").startPaused();

    private EarlierShop() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(ROOT.resolve("mobula")))) {
            Workflows workflows = Workflows.on(mobula);
            workflows.keep(Duration.ofDays(36_500), Bytes.gibi(1));
            mobula.secrets().set("shop-key", "open sesame");
            workflows.register(SALES);
            workflows.register(CONTAINER, "shop/container");
            Assets.on(mobula).refresh(Refresh.of("daily").to(FIRST.plusDays(1)).concurrency(1));
            storeFolders(mobula);
            storeTriggers(mobula);
            awaitSignals(workflows.startOnce("accepted", WITH_OPTIONS, "Ada"), 2);
            awaitSignals(workflows.startOnce("cancelled", WITH_OPTIONS, "Bob"), 2);
            awaitSignals(workflows.startOnce("stopped", STOPPING, "Cy"), 2);
            awaitSignals(workflows.startOnce("parts", HOLD, PARTS), 1);
            fetch(workflows);
        }
    }

    private static void storeFolders(Mobula mobula) throws IOException {
        VersionedFolder notes = Assets.on(mobula).folder(Asset.named("notes"), STORE);
        FolderSnapshot first = notes.commit("Add a", change -> change.put("a.bin", BINARY));
        notes.createBranch("trial");
        FolderSnapshot second = notes.commit("Add b", change -> change.put("more/b.bin", new byte[] {7}));
        Models models = Models.on(mobula);
        models.add("delays", first, Map.of("auc", 0.71));
        models.add("delays", second, Map.of("auc", 0.69));
        models.setAlias("delays", "champion", 2);
        models.setAlias("delays", "champion", 1);
    }

    private static void storeTriggers(Mobula mobula) throws InterruptedException {
        Triggers triggers = Triggers.on(mobula);
        triggers.set(NIGHTS, NIGHT, "north");
        for (Trigger trigger : OTHER_TRIGGERS) triggers.set(trigger, NIGHT, "west");
        triggers.set(FRESH, SALES);
        Workflows.on(mobula)
                .find(triggers.fire("nights", "\"south\"").run())
                .orElseThrow()
                .result();
        Backfills backfills = Backfills.on(mobula);
        Backfill twoDays = Backfill.ofDates("nights", FIRST, FIRST.plusDays(1));
        backfills.await(backfills.start(twoDays.newestFirst().concurrency(1)), _ -> {});
    }

    private static void fetch(Workflows workflows) throws IOException, InterruptedException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "image/png");
            exchange.sendResponseHeaders(200, BINARY.length);
            exchange.getResponseBody().write(BINARY);
            exchange.close();
        });
        server.start();
        try {
            String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/logo.png";
            awaitSignals(workflows.startOnce("outputs", FETCH, address), 1);
        } finally {
            server.stop(0);
        }
    }

    private static void awaitSignals(Run<?> run, int count) throws InterruptedException {
        while (run.steps().stream()
                        .filter(step -> step.state() == StepStatus.State.WAITING)
                        .count()
                < count) {
            if (run.status().state().hasEnded())
                throw new IllegalStateException(run.status().toString());
            Thread.sleep(100);
        }
    }
}
