package io.mobula.controlapi.assets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.ApiFixture;
import io.mobula.run.log.Claim;
import io.mobula.run.log.PoolShares;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.Assets;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.Pool;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Assets and pools over HTTP. The fixture checks each answer against the OpenAPI document. */
class AssetOperationsTest {
    private static final Signal<String> GO = Signal.of("go", String.class);

    @TempDir
    private Path folder;

    @Test
    void assetsAreListedWithTheirReasonsAndVersions() {
        try (ApiFixture api = ApiFixture.embedded(folder)) {
            Workflow<Void, Integer> load = Workflow.durable(
                    "load",
                    (w, _) -> w.task("load").reads("s3://raw").produces("table").run(() -> {
                        AssetOutput.of("table").metadata("rows", 3).check("large", CheckLevel.WARN, false);
                        return 3;
                    }));
            Workflows.on(api.session()).start(load, null).result();
            Assets.on(api.session()).record(Asset.named("s3://raw").maxAge(Duration.ofDays(1)));

            assertEquals(2, api.get("/api/v1/assets").ok().get("total").asInt());
            JsonNode stale = api.get("/api/v1/assets?state=stale").ok().get("items");
            assertEquals(1, stale.size());
            assertEquals(
                    "[{\"kind\":\"inputChanged\",\"subject\":\"s3://raw\"}]",
                    stale.at("/0/reasons").toString());
            assertEquals("load-1", stale.at("/0/latest/producer/run").asString());
            assertEquals(
                    86_400_000,
                    api.get("/api/v1/assets?name=s3://raw")
                            .ok()
                            .at("/items/0/maxAgeMillis")
                            .asInt());
            assertEquals(
                    "3",
                    api.get("/api/v1/asset-versions?name=table")
                            .ok()
                            .at("/items/0/metadata/rows")
                            .asString());
            assertEquals(
                    "404 NOT_FOUND",
                    api.get("/api/v1/asset-versions?name=other").problem());
            assertEquals(
                    "400 BAD_REQUEST",
                    api.get("/api/v1/asset-versions?name=%09").problem());
        }
    }

    @Test
    void idlePoolsHaveTheSizesOfTheAppliedFiles() {
        try (ApiFixture api = ApiFixture.embedded(folder)) {
            var claim = new Claim("team", Optional.of("flow.yaml"))
                    .withPools(List.of(
                            new Claim.Pool("api", new PoolShares.Size(Integer.MAX_VALUE, Duration.ofMillis(60_500))),
                            new Claim.Pool("db", new PoolShares.Size(4, Duration.ZERO)),
                            new Claim.Pool("lock", new PoolShares.Size(1, Duration.ZERO))));
            var journal = RecordJournal.of(RunStorage.of(api.session()));
            for (String workflow : List.of("sales", "stock"))
                journal.commit(RecordJournal.setHeader(new Transaction(), Claim.Kind.WORKFLOW.stream(workflow), claim));

            assertEquals(0, api.get("/api/v1/pools").ok().get("items").size());
            JsonNode pools = api.get("/api/v1/pools?idle=true").ok().get("items");
            assertEquals(List.of("api", "db", "lock"), pools.findValuesAsString("name"));
            assertEquals(List.of("4", "1"), pools.findValuesAsString("slots"));
            assertEquals(60_500, pools.at("/0/intervalMillis").asDouble());
            assertEquals("[\"sales\",\"stock\"]", pools.at("/1/workflows").toString());
        }
    }

    @Test
    void aPoolShowsItsHolderAndTheRunThatWaits() throws InterruptedException {
        try (ApiFixture api = ApiFixture.embedded(folder)) {
            Workflow<Void, String> locked = Workflow.durable("locked", Void.class, (w, _) -> w.signal(GO))
                    .pool(Pool.mutex("the db"))
                    .poolKey(_ -> "acme");
            Workflows workflows = Workflows.on(api.session());
            List<Run<String>> runs = List.of(workflows.start(locked, null), workflows.start(locked, null));
            String expected =
                    "[{\"name\":\"the db\",\"slots\":1,\"intervalMillis\":0.0,\"holding\":1,\"waiting\":1,\"workflows\":[]}]";
            long endNanos = System.nanoTime() + Duration.ofMinutes(1).toNanos();
            while (!api.get("/api/v1/pools").ok().get("items").toString().equals(expected)) {
                assertTrue(
                        System.nanoTime() - endNanos < 0,
                        () -> api.get("/api/v1/pools").text());
                Thread.sleep(5);
            }
            JsonNode steps = api.get("/api/v1/pools/the%20db/steps").ok().get("items");
            assertEquals(List.of("holding", "waiting"), steps.findValuesAsString("state"));
            assertEquals(List.of("acme", "acme"), steps.findValuesAsString("key"));
            String waiting = "/api/v1/runs/" + steps.at("/1/run").asString();
            assertEquals(
                    "the db [key acme]",
                    api.get(waiting + "/progress").ok().findValue("detail").asString());
            for (String part : List.of("", "/steps", "/timeline", "/graph"))
                assertEquals(200, api.get(waiting + part).status());
            runs.forEach(run -> run.send(GO, ""));
            runs.forEach(Run::result);
        }
    }
}
