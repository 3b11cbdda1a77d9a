package io.mobula.api.spi;

import org.jspecify.annotations.Nullable;

/** Holds the {@link CodeAnalysis} that comes with the runtime. It is searched for once. */
final class InstalledAnalysis {
    private static volatile @Nullable CodeAnalysis found;

    private InstalledAnalysis() {}

    static CodeAnalysis get() {
        CodeAnalysis known = found;
        if (known != null) return known;
        CodeAnalysis loaded = ServiceLookup.find(CodeAnalysis.class);
        found = loaded;
        return loaded;
    }
}
