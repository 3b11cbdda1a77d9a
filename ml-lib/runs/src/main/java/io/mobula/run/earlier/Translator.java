package io.mobula.run.earlier;

import io.mobula.run.record.EarlierRecords;
import io.mobula.run.record.MovedFact;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.UnreadableRecord;
import io.mobula.run.record.WireWriter;
import org.jspecify.annotations.Nullable;

/** Translates each record with the {@link Format} of its kind. Thread safety: any thread. */
public final class Translator implements EarlierRecords {
    /** Null for a kind that earlier releases lack. Each group of formats is loaded only if one of its kinds occurs. */
    private static @Nullable Format formatOf(int kind) {
        if (kind < 20) return RunFormats.ALL.get(kind);
        if (kind < 40) return DefinitionFormats.ALL.get(kind);
        if (kind < 60) return AssetFormats.ALL.get(kind);
        return kind < 90 ? DutyFormats.ALL.get(kind) : LibraryFormats.ALL.get(kind);
    }

    @Override
    public byte[] toCurrent(int kind, byte[] earlier) {
        Format format = formatOf(kind);
        if (format == null) throw new UnreadableRecord("it is in an unknown format");
        var out = new WireWriter();
        out.varint(RecordCodec.FORMAT);
        out.varint(kind);
        format.read(earlier).write(out);
        return out.toBytes();
    }

    @Override
    public byte[] reveal(MovedFact fact, byte[] message) {
        Fields fields = Fields.of(message);
        return (switch (fact) {
                    case INTERVAL_AMONG_DETAILS -> CauseDetails.revealInterval(fields);
                    case END_AS_DETAIL -> StepDetails.revealEnd(fields);

                    case EXIT_IN_MESSAGE -> ExitSentence.reveal(fields);
                    case VARIABLES_AMONG_FILES -> VariablePaths.reveal(fields);
                })
                .toBytes();
    }
}
