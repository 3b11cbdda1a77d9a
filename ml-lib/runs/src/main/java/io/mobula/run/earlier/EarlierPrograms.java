package io.mobula.run.earlier;

import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.RecordTranslator;
import io.mobula.run.log.Streams;
import io.mobula.run.record.UnreadableRecord;
import java.util.Optional;

/** Translates the streams of the libraries. The runtime's own streams have other formats, which may begin with any byte. */
public final class EarlierPrograms implements RecordTranslator {
    /** The streams of the control API, which {@code mobula ui} of an earlier release reads. */
    private static final String HISTORY = ProjectJournal.CLUSTER_FOLDER + "history/";

    private static final String UPLOADS = "ray/packages/";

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
        if (stream.startsWith(HISTORY)) return true;
        Optional<String> project = ProjectJournal.ownerOf(stream).map(ProjectJournal::prefix);
        if (project.isEmpty()) return false;
        for (Streams kind : Streams.values())
            if (stream.startsWith(kind.of(), project.get().length())) return true;
        return stream.startsWith(UPLOADS, project.get().length());
    }
}
