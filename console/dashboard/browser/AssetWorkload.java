import io.mobula.api.Mobula;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.Assets;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.Models;
import io.mobula.workflow.Partitions;
import io.mobula.workflow.TablePreview;
import io.mobula.workflow.VersionedFolder;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/** Makes one asset of each kind, with markup in their texts, and 1,000 plain ones. Its argument is a folder for files. */
public class AssetWorkload {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";
    private static final String TABLE = "clean/" + MARKUP;

    private static final Workflow<Void, Integer> CLEANS = Workflow.durable("cleans", (w, _) -> {
        w.task("clean").reads("raw").produces(TABLE).run(() -> {
            var columns = List.of(new TablePreview.Column(MARKUP, "VARCHAR"));
            AssetOutput.of(TABLE)
                    .preview(new TablePreview(columns, 1, 7, List.of(List.of(MARKUP))))
                    .metadata(MARKUP, MARKUP)
                    .check(MARKUP, CheckLevel.WARN, false);
        });
        for (int first = 0; first < 1_000; first += 100) {
            var split = w.task("split-" + first).reads(TABLE);
            for (int n = first; n < first + 100; n++) split = split.produces("part-" + n);
            split.run(() -> 1);
        }
        return 1;
    });

    public static void main(String[] arguments) throws IOException {
        try (Mobula mobula = Mobula.connect()) {
            Assets assets = Assets.on(mobula);
            VersionedFolder raw = assets.folder(Asset.named("raw"), ArtifactStore.folder(Path.of(arguments[0])));
            FolderSnapshot files = raw.commit("First", change -> change.put("a", new byte[1]));
            raw.createBranch("trial").commit(MARKUP, change -> change.put("b", new byte[1]));
            Models.on(mobula).add("delays", files, Map.of("auc", 0.71));
            Models.on(mobula).setAlias("delays", "champion", 1);
            Workflows.on(mobula).start(CLEANS, null).result();

            LocalDate first = LocalDate.of(2020, 1, 1);
            Asset days = Asset.named("days")
                    .partitions(Partitions.days(first, ZoneOffset.UTC).until(first.plusDays(999)));
            assets.record(days, "2020-01-12", output -> output.check("unique", CheckLevel.BLOCK, false));
            assets.record(days, "2020-01-01", _ -> {});
        }
    }
}
