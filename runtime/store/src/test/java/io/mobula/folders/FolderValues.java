package io.mobula.folders;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.code.Blob;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import io.mobula.durable.ProcessValues;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/** Durable values in a folder. Moving it away is like stopping the nodes that keep them. */
record FolderValues(Path folder) implements DurableValues {
    @Override
    public DurableValue save(Blob bytes) {
        var value = new DurableValue(ProcessValues.hash(bytes), bytes.sizeBytes());
        try (OutputStream out = Files.newOutputStream(folder.resolve(value.sha256()))) {
            bytes.copyTo(out);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return value;
    }

    @Override
    public void claim(DurableValue value) {
        var _ = load(value);
    }

    @Override
    public MemorySegment load(DurableValue value) {
        try {
            return MemorySegment.ofArray(Files.readAllBytes(folder.resolve(value.sha256())));
        } catch (IOException missing) {
            throw new ObjectLostException(ErrorCode.OBJECT_LOST, "No node has " + value, missing);
        }
    }
}
