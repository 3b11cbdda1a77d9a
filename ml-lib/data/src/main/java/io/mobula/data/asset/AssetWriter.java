package io.mobula.data.asset;

import io.mobula.data.IfExists;
import io.mobula.data.csv.CsvFormat;
import io.mobula.data.file.Destination;
import io.mobula.data.file.FileFormat;
import io.mobula.data.file.FileOutput;
import io.mobula.data.file.InputFile;
import io.mobula.data.json.JsonFormat;
import io.mobula.data.parquet.ParquetFormat;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Stage;
import io.mobula.data.plan.WorkFolder;
import io.mobula.data.sql.Session;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.AssetLocation;
import io.mobula.workflow.AssetLocation.Format;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.TablePreview;
import io.mobula.workflow.folder.WriteNotes;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** Writes a table as the data of an asset. */
public record AssetWriter(Job job, Stage stage) {
    /** @param snapshot empty for a table at a location */
    public record Written(Optional<FolderSnapshot> snapshot, TablePreview preview) {
        public void addTo(AssetOutput output) {
            snapshot.ifPresent(output::folder);
            output.preview(preview).metadata("rows", preview.rowCount());
        }
    }

    /** In a step, continues the write of an interrupted attempt. */
    public Written toStore(ArtifactStore store, WriteNotes notes) {
        var work = new StoreWorkFolder(notes);
        boolean mustStay = false;
        try {
            work.begin();
            job.resumeIn(work);
            return toStore(store);
        } catch (IOException e) {
            throw Session.cannotWrite(store, e);
        } catch (RuntimeException e) {
            mustStay = WorkFolder.outlasts(e);
            throw e;
        } finally {
            if (!mustStay) work.tryToDelete();
        }
    }

    public Written toStore(ArtifactStore store) {
        try {
            SnapshotSink.Saved saved = new SnapshotSink(store).save(job, stage);
            var first = new StoredFile(
                    saved.snapshot(), saved.snapshot().files("", 1).getFirst());
            return new Written(
                    Optional.of(saved.snapshot()), previews(saved.rows()).of(first, Format.PARQUET));
        } catch (IOException e) {
            throw Session.cannotWrite(store, e);
        }
    }

    /** Replaces the table at a location. */
    public Written to(String asset, AssetLocation location) {
        long rows = FileOutput.write(
                job, stage, format(asset, location), Destination.of(location.path(), IfExists.REPLACE));
        try {
            return new Written(
                    Optional.empty(),
                    previews(rows).of(InputFile.list(location.path()).getFirst(), location.format()));
        } catch (IOException e) {
            throw Session.cannotWrite(location.path(), e);
        }
    }

    private static FileFormat format(String asset, AssetLocation location) {
        String start = "Cannot save a table as asset '" + asset + "' at " + location.path() + ": ";
        if (Set.of(Format.CSV, Format.JSON_LINES).contains(Format.of(location.path())))
            throw new IllegalArgumentException(start
                    + "a table is written as a folder of parts. Give the entry the path of a folder, and the format "
                    + location.format().word());
        if (!Set.of("types").containsAll(location.csv().keySet()))
            throw new IllegalArgumentException(
                    start
                            + "CSV is always written with commas and a header. Remove all CSV options but types from its entry");
        return switch (location.format()) {
            case PARQUET -> new ParquetFormat();
            case CSV -> new CsvFormat();
            case JSON_LINES -> new JsonFormat();
            case BYTES ->
                throw new IllegalArgumentException(
                        start + "its format is bytes. Give the entry the format parquet, csv or json-lines");
        };
    }

    private Previews previews(long rows) {
        return new Previews(job.session(), stage.schema(), rows);
    }
}
