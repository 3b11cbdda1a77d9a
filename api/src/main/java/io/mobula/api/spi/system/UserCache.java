package io.mobula.api.spi.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the folder for files that only save time: {@code mobula} in {@code XDG_CACHE_HOME}, else in {@code ~/.cache}. */
public final class UserCache {
    private UserCache() {}

    /** Empty if the user has no home folder. The folder is {@linkplain PrivateFolder private}, if it can be created. */
    public static Optional<Path> folder() {
        return Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .or(() -> home().map(home -> home.resolve(".cache")))
                .filter(Path::isAbsolute)
                .map(folder -> PrivateFolder.ensure(folder.resolve("mobula")));
    }

    /** {@code HOME} if it can be written, else the folder that the system's list of users names. */
    private static Optional<Path> home() {
        return Optional.ofNullable(System.getenv("HOME"))
                .map(Path::of)
                .filter(home -> home.isAbsolute() && Files.isWritable(home))
                .or(() -> Optional.ofNullable(System.getProperty("user.home")).map(Path::of));
    }
}
