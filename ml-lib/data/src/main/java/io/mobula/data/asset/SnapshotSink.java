package io.mobula.data.asset;

import io.mobula.data.parquet.ParquetFormat;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.ResumableSink;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Relation;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.FolderFile;
import io.mobula.workflow.FolderSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Stores each shard as a Parquet file under its hash. Only the snapshot, which is saved last, makes them a table. */
public record SnapshotSink(ArtifactStore store) implements ResumableSink<FolderFile> {
    public record Saved(FolderSnapshot snapshot, long rows) {}

    public Saved save(Job job, Stage stage) throws IOException {
        new ParquetFormat().check(stage.schema());
        List<Output<FolderFile>> all = job.run("write", stage, this);
        List<Output<FolderFile>> filled =
                all.stream().filter(part -> part.rows() > 0).toList();
        // A table without rows keeps one file, for its columns.
        List<Output<FolderFile>> parts = filled.isEmpty() ? all.subList(0, 1) : filled;
        FolderSnapshot snapshot = FolderSnapshot.empty(store).with(change -> {
            for (Output<FolderFile> part : parts) change.add(part.value());
        });
        return new Saved(snapshot, parts.stream().mapToLong(Output::rows).sum());
    }

    @Override
    public Object settings() {
        return new ParquetFormat();
    }

    @Override
    public List<File> files(Output<FolderFile> output) {
        FolderFile part = output.value();
        return List.of(
                new File(part.path() + StoreWorkFolder.BEFORE_HASH + part.sha256(), output.rows(), part.sizeBytes()));
    }

    @Override
    public FolderFile result(List<File> files) {
        String[] pathAndHash = files.getFirst().name().split(StoreWorkFolder.BEFORE_HASH, 2);
        return new FolderFile(pathAndHash[0], pathAndHash[1], files.getFirst().bytes());
    }

    @Override
    public Output<FolderFile> write(ShardRun run, Relation rows) throws IOException {
        Path file = run.session().newFile(".parquet");
        long count = new ParquetFormat().write(run.session(), rows, file);
        return new Output<>(
                FolderFile.save(store, String.format(Locale.ROOT, "part-%07d.parquet", run.index()), file), count);
    }
}
