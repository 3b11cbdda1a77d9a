package io.mobula.run.earlier;

import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.RecordTranslator;
import io.mobula.run.log.Streams;
import io.mobula.run.record.UnreadableRecord;
import java.util.Optional;

/** Translates the streams of the libraries. The runtime's own streams have other formats, which may begin with any byte. */
public final class EarlierPrograms implements RecordTranslator {
    private final Translator translator = new Translator();

    @Override
    public byte[] forEarlierRelease(String stream, byte[] record) {
        if (!isOfLibraries(stream)) return record;
        try {
            return translator.toEarlier(record);
        } catch (UnreadableRecord newer) {
            return record; // the program then fails with the advice to use the newer release
        }
    }

    private static boolean isOfLibraries(String stream) {
        Optional<String> project = ProjectJournal.ownerOf(stream).map(ProjectJournal::prefix);
        if (project.isEmpty()) return false;
        for (Streams kind : Streams.values())
            if (stream.startsWith(kind.of(), project.get().length())) return true;
        return false;
    }
}
