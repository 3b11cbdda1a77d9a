package io.mobula.api.spi;

import java.nio.file.Path;
import java.util.Optional;

/** Finds the folder for files that only save time: {@code mobula} in {@code XDG_CACHE_HOME}, else in {@code ~/.cache}. */
public final class UserCache {
    private UserCache() {}

    /** Empty if the user has no home folder. The folder need not exist. */
    public static Optional<Path> folder() {
        return Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .or(() -> Optional.ofNullable(System.getProperty("user.home")).map(home -> Path.of(home, ".cache")))
                .filter(Path::isAbsolute)
                .map(folder -> folder.resolve("mobula"));
    }
}
