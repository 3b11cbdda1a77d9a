package io.mobula.run;

import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.Registration;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordCodec;
import java.util.List;
import java.util.Optional;

/**
 * All that the journal keeps for one version of a workflow.
 *
 * @param files the contents of its source files by their paths, the main file first; nothing for a program
 */
public record StoredWorkflow(
        Registration registration, RunCommand.Define code, Value fingerprint, Value files, List<AssetRecipe> recipes) {
    public Registration.Version version() {
        return registration.version().orElseThrow();
    }

    StoredWorkflow as(Registration.Version version, long nowMillis) {
        return new StoredWorkflow(
                registration.as(version, nowMillis),
                code.withVersion(Optional.of(version.number())),
                fingerprint,
                files,
                recipes);
    }

    /** Replaces the stream of the version. */
    void writeVersion(Transaction change, String stream) {
        begin(change, stream)
                .append(
                        stream,
                        new RecordWriter()
                                .value(files)
                                .list(recipes, AssetRecipe::write)
                                .toBytes())
                .append(stream, RecordCodec.bytes(code))
                .keep(stream, files.saved().files());
    }

    /** Makes this the version that new runs get. */
    void writeCurrent(Transaction change) {
        String stream = Streams.WORKFLOW.of(registration.workflow());
        begin(change, stream).append(stream, RecordCodec.bytes(code));
        RecipeStore.set(change, registration.workflow(), recipes);
    }

    /** The records repeat the header, so that one read gives a registration with the code that belongs to it. */
    private Transaction begin(Transaction change, String stream) {
        change.delete(stream).keep(stream, fingerprint.saved().files());
        code.keptValues().forEach(value -> change.keep(stream, value.saved().files()));
        byte[] header = registration.toBytes();
        return change.setHeader(stream, header)
                .append(stream, header)
                .append(stream, new RecordWriter().value(fingerprint).toBytes());
    }

    static StoredWorkflow read(List<byte[]> records) {
        var rest = new RecordReader(records.get(2));
        return new StoredWorkflow(
                Registration.read(records.getFirst()),
                RecordCodec.read(records.getLast(), RunCommand.Define.class),
                new RecordReader(records.get(1)).value(),
                rest.value(),
                rest.list(AssetRecipe::read));
    }
}
