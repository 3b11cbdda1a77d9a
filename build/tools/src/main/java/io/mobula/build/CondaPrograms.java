package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Programs from conda-forge. Tests use them for servers that Debian lacks. */
final class CondaPrograms {
    private CondaPrograms() {}

    /** Returns the folder with the programs of these packages. They are installed once for each list. */
    static Path install(List<String> packages) throws IOException {
        String names = String.join(" ", packages);
        Path environment = UserCache.installed("conda", names, folder -> {
            if (!Command.isOnPath("micromamba"))
                throw new Failure("These tests need micromamba on the PATH, to install " + names + ".");
            System.err.println("Installing " + names + " into " + folder + " ...");
            if (!Command.of("micromamba", "create", "--quiet", "--yes", "--prefix", folder)
                    .with("--channel", "conda-forge", packages)
                    .succeeds(System.err::println))
                throw new Failure("Could not install " + names + ". The lines above say why.");
        });
        return environment.resolve("bin");
    }
}
