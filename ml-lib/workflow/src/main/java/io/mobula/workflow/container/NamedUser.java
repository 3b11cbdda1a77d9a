package io.mobula.workflow.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Gives a name and a home to a user whom the image knows only as a number. PyTorch and ssh fail without a name. */
record NamedUser(long user, long group) {
    static final String PASSWD = "/etc/passwd";
    static final String HOME = "/tmp";

    /** Empty for root, whom images know. */
    static Optional<NamedUser> of(long user, long group) {
        return user == 0 ? Optional.empty() : Optional.of(new NamedUser(user, group));
    }

    /** Writes the container's {@value #PASSWD} beside the folder of the program. */
    Path writeBeside(Path folder) throws IOException {
        return Files.write(
                folder.resolveSibling("passwd"),
                List.of(
                        "root:x:0:0::/root:/bin/sh",
                        "mobula:x:" + user + ":" + group + "::" + HOME + ":/bin/sh",
                        "nobody:x:65534:65534::/:/bin/false"));
    }
}
