package io.mobula.session;

import io.mobula.api.spi.ProgramFiles;
import io.mobula.folders.JobFiles;
import java.util.function.UnaryOperator;

/** Gives a printed line the paths of the program's folder, in place of those of a node's copy. */
final class PrintedPaths {
    private PrintedPaths() {}

    /** The name of a copy is unique, so it counts anywhere in a line. So does its form with dashes, which joblib prints. */
    static UnaryOperator<String> of(JobFiles files) {
        ProgramFiles.Copy copy =
                files.forLibraries().flatMap(ProgramFiles::copy).orElse(null);
        if (copy == null) return UnaryOperator.identity();
        String here = copy.folder().toString();
        String original = copy.original().toString();
        String dashedHere = here.replace('/', '-');
        String dashedOriginal = original.replace('/', '-');
        return line -> line.replace(here, original).replace(dashedHere, dashedOriginal);
    }
}
