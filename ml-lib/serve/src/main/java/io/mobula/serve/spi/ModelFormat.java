package io.mobula.serve.spi;

import java.io.IOException;
import java.nio.file.Path;

/** A format of the files in the folder of a model. */
public interface ModelFormat {
    /** Whether the folder has a model of this format, judged by the names of its files. */
    boolean isIn(Path folder) throws IOException;

    OpenModel<?> open(Path folder) throws IOException;
}
