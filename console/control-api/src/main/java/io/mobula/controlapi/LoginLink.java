package io.mobula.controlapi;

import io.mobula.api.spi.ProjectName;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** A link that logs a browser in. The code is in the fragment, which browsers send to no server or proxy. */
record LoginLink(URI server, String code) {
    /** The link to a project's pages. */
    LoginLink in(ProjectName project) {
        return project.isDefault() ? this : new LoginLink(URI.create(server + "/p/" + project), code);
    }

    String url() {
        return server + "/#login=" + code;
    }

    /**
     * Starts the user's browser; false if that is not possible. The browser gets a private file that redirects to the
     * link, because other accounts can read the arguments of a process.
     */
    boolean openInBrowser(Path folder) {
        Optional<String> opener = opener();
        if (opener.isEmpty()) return false;
        try {
            new ProcessBuilder(opener.get(), writeRedirect(folder).toString())
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException noBrowser) {
            return false;
        }
    }

    Path writeRedirect(Path folder) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path page = folder.resolve("login.html").toAbsolutePath();
        Files.deleteIfExists(page);
        Files.createFile(page, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(
                page,
                "<!doctype html><title>Mobula</title><meta http-equiv=\"refresh\" content=\"0;url=" + url() + "\">\n");
    }

    private static Optional<String> opener() {
        if (System.getProperty("os.name", "").startsWith("Mac")) return Optional.of("open");
        boolean hasScreen = System.getenv("DISPLAY") != null || System.getenv("WAYLAND_DISPLAY") != null;
        return hasScreen ? Optional.of("xdg-open") : Optional.empty();
    }
}
