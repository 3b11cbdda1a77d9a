package io.mobula.data.plan;

import io.mobula.api.spi.AtomicFile;
import io.mobula.data.sql.Relation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Stores blocks in the {@link WorkFolder}, where they stay until the write ends. */
record KeptBlocks(String folder, String part, int parts) implements ResumableSink<List<Block>> {
    @Override
    public Output<List<Block>> write(ShardRun run, Relation rows) throws IOException {
        WorkFolder.requireShared(Path.of(folder));
        Output<List<Block>> output = new BlockSink(Optional.of(folder), part, parts).write(run, rows);
        List<File> files = files(output);
        for (File file : files) AtomicFile.force(Path.of(folder, file.name()));
        return new Output<>(result(files), output.rows());
    }

    @Override
    public Object settings() {
        return List.of(part, parts);
    }

    @Override
    public List<File> files(Output<List<Block>> output) {
        return output.value().stream()
                .map(Block.InFile.class::cast)
                .map(block ->
                        new File(String.valueOf(Path.of(block.file()).getFileName()), block.rows(), block.bytes()))
                .toList();
    }

    @Override
    public List<Block> result(List<File> files) {
        return files.stream()
                .<Block>map(file ->
                        new Block.InFile(Path.of(folder, file.name()).toString(), file.rows(), file.bytes(), true))
                .toList();
    }
}
