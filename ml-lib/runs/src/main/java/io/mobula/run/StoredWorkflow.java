package io.mobula.run;

import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.Registration;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Value;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.Optional;

/**
 * All that the journal keeps for one version of a workflow.
 *
 * @param files the contents of its source files by their paths, the main file first; nothing for a program
 */
public record StoredWorkflow(
        Registration registration,
        RunCommand.Define code,
        Value fingerprint,
        Value files,
        RecipeStore.Recipes recipes) {
    /** The record that only the stream of a version has. */
    @StoredRecord(21)
    public record Sources(
            @Field(1) Value files,
            @Field(2) List<AssetRecipe> recipes,
            @Field(3) ProjectDigests project) {}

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
        begin(change, stream).keep(stream, files.saved().files());
        RecordJournal.append(change, stream, new Sources(files, recipes.all(), recipes.project()));
        RecordJournal.append(change, stream, code);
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
        byte[] header = RecordCodec.bytes(registration);
        return change.setHeader(stream, header).append(stream, header).append(stream, RecordCodec.bytes(fingerprint));
    }

    static StoredWorkflow read(List<byte[]> records) {
        Sources sources = RecordCodec.read(records.get(2), Sources.class);
        return new StoredWorkflow(
                RecordCodec.read(records.getFirst(), Registration.class),
                RecordCodec.read(records.getLast(), RunCommand.Define.class),
                RecordCodec.read(records.get(1), Value.class),
                sources.files(),
                new RecipeStore.Recipes(sources.recipes(), sources.project()));
    }
}
