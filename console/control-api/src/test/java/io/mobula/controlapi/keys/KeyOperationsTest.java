package io.mobula.controlapi.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.ActorsByKey;
import io.mobula.api.Fn;
import io.mobula.api.KeyOptions;
import io.mobula.api.Restorable;
import io.mobula.api.spi.NamedBody;
import io.mobula.controlapi.ApiFixture;
import io.mobula.credential.Role;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class KeyOperationsTest {
    private static final String NAME = "?name=eu%2Fcarts";
    private static final List<String> KEYS = List.of(" a/../b?c&d#e+%20 ", "<b>\n\0", "k".repeat(1_024), "田中");

    static final class Counter implements Restorable<Long> {
        long count;

        @Override
        public Long snapshot() {
            return count;
        }

        @Override
        public void restore(Long saved) {
            count = saved;
        }
    }

    static final class Blob implements Restorable<byte[]> {
        byte[] bytes = {};

        @Override
        public byte[] snapshot() {
            return bytes;
        }

        @Override
        public void restore(byte[] saved) {
            bytes = saved;
        }
    }

    private static String pathOf(String key) {
        return "/api/v1/key" + NAME + "&key=" + URLEncoder.encode(key, UTF_8);
    }

    private record Pickles() implements Fn<String, Blob>, NamedBody {
        @Override
        public Blob apply(String key) {
            return new Blob();
        }

        @Override
        public String taskName() {
            return "shop.Cart";
        }

        @Override
        public boolean savesPickles() {
            return true;
        }
    }

    @Test
    void onlyTheDefinitionTellsThatAStateIsAPickle(@TempDir Path folder) {
        try (var api = ApiFixture.embedded(folder)) {
            ActorsByKey<Blob> blobs =
                    api.session().byKey(Blob.class, "eu/carts").define(_ -> new Blob());
            blobs.of("a")
                    .run(blob -> blob.bytes = new byte[] {-128, 5, 'K', 4, '.'})
                    .get();
            assertEquals(
                    "byte[]", api.get(pathOf("a")).ok().at("/snapshot/type").asString());

            api.session().byKey(Blob.class, "eu/carts").define(new Pickles());
            assertEquals(
                    "Python pickle",
                    api.get(pathOf("a")).ok().at("/snapshot/type").asString());
        }
    }

    @Test
    void viewersSeeStuckKeysAndFailedSendsAndRunnersRepairThem(@TempDir Path folder) throws InterruptedException {
        try (var api = ApiFixture.embedded(folder)) {
            api.session()
                    .byKey(Counter.class, "eu/carts")
                    .define(KeyOptions.DEFAULT.maxAttempts(1), _ -> new Counter())
                    .of("ada")
                    .send(_ -> Thread.sleep(Long.MAX_VALUE));
            for (String repair : List.of("repeat", "discard")) {
                awaitActivity(api, "/busiest/0/runningCall", text -> !text.isEmpty());
                assertEquals(
                        204,
                        api.post("/api/v1/key/interrupt" + NAME + "&key=ada", "")
                                .status());
                awaitActivity(api, "/failed/0/state", "KEPT"::equals);
                String path = "/api/v1/keys/failed/" + repair + NAME;
                assertEquals(403, api.as(Role.VIEWER).post(path, "").status());
                assertEquals(404, api.post(path + "&key=bo", "").status());
                assertEquals(204, api.as(Role.RUNNER).post(path, "").status());
            }
            awaitActivity(api, "/totals/failedWork", "0"::equals);
        }
    }

    private static void awaitActivity(ApiFixture api, String pointer, Predicate<String> wanted)
            throws InterruptedException {
        ApiFixture.Client viewer = api.as(Role.VIEWER);
        while (!wanted.test(
                viewer.get("/api/v1/keys/activity" + NAME).ok().at(pointer).asString(""))) Thread.sleep(20);
    }

    @Test
    void viewersReadKeysAndRunnersDeleteThem(@TempDir Path folder) {
        try (var api = ApiFixture.embedded(folder)) {
            ActorsByKey<Counter> counters =
                    api.session().byKey(Counter.class, "eu/carts").define(_ -> new Counter());
            for (String key : KEYS)
                counters.of(key).run(counter -> counter.count = Long.MAX_VALUE).get();
            ApiFixture.Client viewer = api.as(Role.VIEWER);
            assertEquals(
                    "RUNNING",
                    viewer.get("/api/v1/actors-by-key")
                            .ok()
                            .at("/items/0/state")
                            .asString());

            var listed = new ArrayList<String>();
            for (String cursor = ""; ; ) {
                JsonNode page =
                        viewer.get("/api/v1/keys" + NAME + "&limit=1" + cursor).ok();
                listed.add(page.at("/items/0").asString());
                if (!page.has("nextCursor")) break;
                cursor = "&cursor=" + URLEncoder.encode(page.get("nextCursor").asString(), UTF_8);
            }
            assertEquals(KEYS, listed);
            for (String key : KEYS)
                assertEquals(
                        Long.toString(Long.MAX_VALUE),
                        viewer.get(pathOf(key)).ok().at("/snapshot/json").asString());
            assertEquals("404 NOT_FOUND", viewer.get(pathOf("nobody")).problem());
            assertEquals("400 BAD_REQUEST", viewer.get(pathOf("田".repeat(400))).problem());
            assertEquals(403, viewer.delete(pathOf("田中")).status());
            assertEquals(403, viewer.delete("/api/v1/actors-by-key" + NAME).status());
            assertEquals(KEYS, counters.keys().toList());

            ApiFixture.Client runner = api.as(Role.RUNNER);
            assertEquals(204, runner.delete(pathOf("田中")).status());
            JsonNode entry = api.get("/api/v1/audit").ok().at("/items/0");
            assertEquals("deleteKey", entry.get("operation").asString());
            assertEquals("eu/carts: 田中", entry.get("subject").asString());
            assertFalse(counters.keys().toList().contains("田中"));

            assertEquals(204, runner.delete("/api/v1/actors-by-key" + NAME).status());
            assertEquals(
                    "404 KEYS_NOT_DEFINED", viewer.get("/api/v1/keys" + NAME).problem());
        }
    }
}
