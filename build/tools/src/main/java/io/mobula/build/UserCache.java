package io.mobula.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32;

/** The folder for installations that all clones of a user share. */
final class UserCache {
    interface Installer {
        void install(Path folder) throws IOException;
    }

    private UserCache() {}

    static Path folder() {
        Path home = variable("HOME").orElseGet(() -> Path.of(System.getProperty("user.home")));
        Path caches = variable("XDG_CACHE_HOME").orElse(home.resolve(".cache"));
        return variable("MOBULA_CACHE").orElse(caches.resolve("mobula")).toAbsolutePath();
    }

    /** Returns the folder of an installation, which is made once for each description of its contents. */
    static Path installed(String kind, String contents, Installer installer) throws IOException {
        var checksum = new CRC32();
        checksum.update(contents.getBytes(UTF_8));
        Path folder = Files.createDirectories(folder()).resolve(kind + "-" + checksum.getValue());
        Path complete = folder.resolve(".complete");
        if (!Files.exists(complete)) {
            Folders.delete(folder);
            installer.install(folder);
            Files.write(complete, new byte[0]);
        }
        return folder;
    }

    private static Optional<Path> variable(String name) {
        return Optional.ofNullable(System.getenv(name))
                .filter(value -> !value.isEmpty())
                .map(Path::of);
    }
}
