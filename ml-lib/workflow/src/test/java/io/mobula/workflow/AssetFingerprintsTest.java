package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The facts of a Java graph that make its assets stale, and the results that count as versions. */
class AssetFingerprintsTest extends OneSession {
    private static Workflow<Void, Integer> priced(Asset asset, int rate, int tax, int minutes) {
        return Workflow.define(asset.name(), Void.class, (w, _) -> {
            var load = w.task("rate", () -> rate);
            w.task("beside", () -> minutes);
            return w.task("price")
                    .timeout(Duration.ofMinutes(minutes))
                    .produces(asset)
                    .run(() -> load.get() + tax);
        });
    }

    private List<String> reasonsWith(Workflow<?, ?> edited) {
        workflows.register(edited);
        return Assets.on(mobula).find(edited.name()).orElseThrow().reasons().stream()
                .map(AssetStatus.Reason::subject)
                .toList();
    }

    @Test
    void capturedValuesAndEarlierStepsCountButPoliciesAndOtherStepsDoNot() {
        Asset asset = Asset.named("prices");
        workflows.start(priced(asset, 1, 1, 1), null).result();
        assertEquals(List.of(), reasonsWith(priced(asset.maxAge(Duration.ofDays(9)), 1, 1, 2)));
        assertEquals(
                List.of("rate: its code, files, settings or variables have changed"),
                reasonsWith(priced(asset, 2, 1, 1)));
        assertEquals(
                List.of("price: its code, files, settings or variables have changed"),
                reasonsWith(priced(asset, 1, 2, 1)));
    }

    @Test
    void aStatedVersionStandsForTheBody() {
        Asset asset = Asset.named("stated").codeVersion("1");
        workflows.start(priced(asset, 1, 1, 1), null).result();
        assertEquals(List.of(), reasonsWith(priced(asset, 1, 2, 1)));
        assertEquals(
                List.of("rate: its code, files, settings or variables have changed"),
                reasonsWith(priced(asset, 2, 1, 1)));
    }

    @Test
    void aVersionWithoutAFingerprintStaysFresh() {
        Asset asset = Asset.named("earlier");
        workflows.start(priced(asset, 1, 1, 1), null).result();
        var store = new AssetStore(RecordJournal.of(RunStorage.of(mobula)));
        StoredVersion made = store.current("earlier").orElseThrow();
        store.correct(made, made.withProducer(made.producer().orElseThrow().with(Optional.empty())));
        assertEquals(List.of(), reasonsWith(priced(asset, 2, 2, 1)));
    }

    @Test
    void onlyAResultThatIsTheDataKeepsItsVersion() {
        Workflow<Void, Integer> results = Workflow.define("results", Void.class, (w, _) -> {
            var message = w.task("message").produces("message").run(() -> "OK");
            var rows = w.task("rows").produces("rows").run(() -> List.of(1, 2));
            var report = w.task("report").produces("report").run(() -> Map.of("status", "OK"));
            w.task("notify", () -> report.get().size());
            return w.task("sum")
                    .produces("sum")
                    .run(() -> message.get().length() + rows.get().size());
        });
        for (int run = 0; run < 2; run++) workflows.start(results, null).result();
        assertEquals(
                List.of(2L, 1L, 2L),
                List.of("message", "rows", "report").stream()
                        .map(asset -> Assets.on(mobula).versions(asset).stream()
                                .map(AssetVersion::version)
                                .distinct()
                                .count())
                        .toList());
    }
}
