package io.mobula.api.spi;

import org.jspecify.annotations.Nullable;

/** Finds the {@link Migration} once. */
final class InstalledMigration {
    private static volatile @Nullable Migration found;

    private InstalledMigration() {}

    /** The loader of the API comes first, because the stored code of a job may have an older copy of the module. */
    static Migration get() {
        Migration known = found;
        if (known != null) return known;
        Migration loaded = ServiceLookup.find(
                Migration.class,
                Migration.class.getClassLoader(),
                Thread.currentThread().getContextClassLoader());
        found = loaded;
        return loaded;
    }
}
