package io.mobula.train.checkpoint;

import io.mobula.train.checkpoint.CheckpointException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;

/**
 * A committed checkpoint: a folder with a manifest and a file for each rank that reported a value.
 *
 * {@snippet :
 * Net net = result.best().orElseThrow().load(Net.class);
 * Net again = Checkpoint.open(Path.of("runs/digits/step-000000000012")).load(Net.class);
 * }
 *
 * <p>Its files never change. The run deletes them when it has enough newer or better checkpoints; copy the folder to keep it.
 *
 * <p>Thread safety: immutable. Cost: {@code load} reads one file as a whole and verifies its checksum.
 */
public final class Checkpoint {
    private final Path path;
    private final Manifest manifest;
    private final CheckpointFormat format;

    Checkpoint(Path path, Manifest manifest, CheckpointFormat format) {
        this.path = path;
        this.manifest = manifest;
        this.format = format;
    }

    /**
     * Opens a checkpoint in the {@linkplain CheckpointFormat#standard() standard format}. Throws {@link
     * CheckpointException} if the folder's manifest is missing or damaged.
     */
    public static Checkpoint open(Path folder) {
        return open(folder, CheckpointFormat.standard());
    }

    public static Checkpoint open(Path folder, CheckpointFormat format) {
        try {
            return new Checkpoint(folder, Manifest.read(folder), format);
        } catch (IOException | RuntimeException e) {
            throw new CheckpointException(
                    Reason.CORRUPT,
                    "Folder " + folder + " is not a complete checkpoint: " + e.getMessage()
                            + ". Open the folder of one step, such as RUN/step-000000000010, or another step",
                    e);
        }
    }

    /** The folder that contains this checkpoint's files. */
    public Path path() {
        return path;
    }

    /** The name of the run that wrote it. */
    public String run() {
        return manifest.run();
    }

    /** The number of the report that created this checkpoint, from 1. */
    public long step() {
        return manifest.step();
    }

    /** The value by which the best checkpoints are chosen; empty if the run has no such metric. */
    public OptionalDouble metric() {
        return manifest.metric();
    }

    Retention.Entry entry() {
        return new Retention.Entry(step(), metric(), manifest.valuesOfRanks());
    }

    /** The ranks that have a value in this checkpoint, in ascending order. Rank 0 always has one. */
    public List<Integer> ranks() {
        return manifest.parts().stream().map(Manifest.Part::rank).toList();
    }

    /** Loads the value of rank 0. Each call returns a new object. */
    public <S> S load(Class<S> type) {
        return load(type, 0);
    }

    /** Loads the value of one of the {@link #ranks}. */
    public <S> S load(Class<S> type, int rank) {
        checkFormat();
        return format.read(type, bytes(rank));
    }

    /** Throws {@link CheckpointException} if the checkpoint was written in one format and opened with another. */
    void checkFormat() {
        if (!manifest.format().equals(format.id())) {
            throw new CheckpointException(
                    Reason.NOT_READABLE,
                    "Checkpoint " + path + " is written in format " + manifest.format() + ", not in " + format.id()
                            + ". Open it with the format that wrote it",
                    null);
        }
    }

    /** Reads the encoded value of one of the {@link #ranks}, and verifies its checksum. */
    public byte[] bytes(int rank) {
        Manifest.Part part = manifest.parts().stream()
                .filter(candidate -> candidate.rank() == rank)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "Checkpoint " + path + " has no value of rank " + rank + ", only of ranks " + ranks()));
        Path file = path.resolve(part.file());
        try {
            byte[] content = Files.readAllBytes(file);
            if (part.matches(content)) return content;
            throw new CheckpointException(
                    Reason.CORRUPT,
                    "File " + file + " is damaged: it has " + content.length + " bytes, " + part.bytes()
                            + " were written, and size or checksum differs. Use another checkpoint of the run",
                    null);
        } catch (IOException e) {
            throw new CheckpointException(
                    Reason.CORRUPT,
                    "File " + file + " cannot be read: " + e + ". Use another checkpoint of the run",
                    e);
        }
    }

    /** Returns the run, the step and the metric, such as {@code digits step 12 (0.973)}. */
    @Override
    public String toString() {
        return run() + " step " + step() + (metric().isPresent() ? " (" + metric().getAsDouble() + ")" : "");
    }
}
