package io.mobula.run.asset;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins keep the versions of a model, with their numbers and checks, when the asset has long dropped them. */
class ModelStoreTest {
    private FolderJournal folder;
    private RecordJournal journal;
    private AssetStore assets;
    private ModelStore models;

    @BeforeEach
    void open(@TempDir Path path) {
        folder = FolderJournal.open(path);
        journal = RecordJournal.ofPrivate(folder);
        assets = new AssetStore(journal);
        models = new ModelStore(journal);
    }

    @AfterEach
    void close() {
        folder.close();
    }

    private void addVersions(int first, int last) {
        var change = new Transaction();
        for (int n = first; n <= last; n++) {
            var report = VersionReport.of("v" + n, Map.of(ModelStore.MARK, "true"), List.of());
            AssetStore.add(
                    change,
                    new StoredVersion(
                            "churn",
                            report,
                            n,
                            Optional.empty(),
                            Optional.empty(),
                            Map.of(),
                            Optional.empty(),
                            Map.of()));
        }
        journal.commit(change);
        assets.trim("churn");
    }

    private Map<Integer, List<String>> deployments() {
        return models.versions("churn").stream()
                .filter(version -> !version.pins().isEmpty())
                .collect(Collectors.toMap(
                        ModelStore.Numbered::number, version -> version.pinned(ModelStore.DEPLOYMENT)));
    }

    @Test
    void aDeploymentPinsExactlyItsVersionsAndLeavesThoseOfOthers() {
        addVersions(1, 3);
        models.setDeployed("churn", "web", Set.of(1, 2), 10);
        models.setDeployed("churn", "web2", Set.of(1), 10);
        models.setDeployed("churn", "web", Set.of(2, 3), 20);
        assertEquals(Map.of(1, List.of("web2:1"), 2, List.of("web:2"), 3, List.of("web:3")), deployments());
        models.setDeployed("churn", "web", Set.of(), 30);
        assertEquals(Map.of(1, List.of("web2:1")), deployments());
    }

    @Test
    void aDeployedVersionOutlivesTheTrimWithItsNumberAndItsFailedCheck() {
        addVersions(1, 2);
        models.setDeployed("churn", "web", Set.of(2), 10);
        var failed = new CheckResult("drift", true, false, "");
        var change = new Transaction();
        for (String version : List.of("v1", "v2")) AssetStore.add(change, "churn", version, failed);
        journal.commit(change);

        addVersions(3, 201);

        List<ModelStore.Numbered> kept = models.versions("churn");
        assertEquals(
                IntStream.concat(IntStream.of(2), IntStream.rangeClosed(102, 201))
                        .boxed()
                        .toList()
                        .reversed(),
                kept.stream().map(ModelStore.Numbered::number).toList());
        kept.forEach(
                version -> assertEquals("v" + version.number(), version.stored().version()));
        assertEquals(Optional.of(failed), kept.getLast().stored().blockingCheck());
    }

    @Test
    void aVersionThatIsRecordedAgainKeepsItsNumber() {
        addVersions(1, 2);
        addVersions(1, 1);
        addVersions(3, 3);
        assertEquals(
                List.of(3, 1, 2),
                models.versions("churn").stream()
                        .map(ModelStore.Numbered::number)
                        .toList());
    }

    @Test
    void theNumberOfAForgottenVersionNeverNamesAnotherOne() {
        addVersions(1, 2);
        assets.forget("churn");
        assertEquals(List.of(), models.names());
        assertEquals(List.of(), models.versions("churn"));

        addVersions(3, 3);
        addVersions(2, 2);
        assertEquals(List.of("churn"), models.names());
        assertEquals(
                Map.of(3, "v3", 2, "v2"),
                models.versions("churn").stream()
                        .collect(Collectors.toMap(
                                ModelStore.Numbered::number,
                                version -> version.stored().version())));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, -3, 1e-30, -1.5e300, Double.NaN, Double.NEGATIVE_INFINITY})
    void aMetricComesBackAsTheSameNumber(double value) {
        var report = VersionReport.of(
                "v", Map.of("metric.auc", Double.toString(value), "metric.note", "good", "rows", "5"), List.of());
        assertEquals(
                Map.of("auc", value),
                ModelStore.metrics(new StoredVersion(
                        "churn", report, 1, Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), Map.of())));
    }
}
