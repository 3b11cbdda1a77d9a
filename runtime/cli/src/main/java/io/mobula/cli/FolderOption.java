package io.mobula.cli;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.config.UserHome;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --dir}: the cluster's folder, shared by several commands. */
public final class FolderOption {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Folder with the cluster's identity, token, logs and data. Default: MOBULA_DIR, else ~/.mobula.")
    private Optional<Path> dir = Optional.empty();

    public ClusterFolder folder() {
        return new ClusterFolder(dir.orElseGet(() -> UserHome.mobulaFolder(System.getenv())));
    }
}
