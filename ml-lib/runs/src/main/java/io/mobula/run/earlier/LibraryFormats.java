package io.mobula.run.earlier;

import java.util.Map;

/** The earlier formats of sweeps, training runs and the control API. */
final class LibraryFormats {
    static final Map<Integer, Format> ALL = Map.ofEntries();

    private LibraryFormats() {}
}
