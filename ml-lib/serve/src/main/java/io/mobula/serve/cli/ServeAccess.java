package io.mobula.serve.cli;

import io.mobula.api.Cluster;
import io.mobula.serve.ServeStatus;
import io.mobula.serve.monitor.RolloutDetails;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The operations that {@code mobula serve} needs, and that the package of serving does not make public. */
public interface ServeAccess {
    Optional<RolloutDetails> rollout(String name);

    /** The model of each kept version of a deployment that has one, such as {@code delays@7}. */
    Map<Long, String> models(String name);

    List<URI> listeners();

    /** A warning to print after a listener that some programs cannot reach; otherwise empty. */
    String remark(URI listener, List<Cluster.Node> nodes);

    /** @param remarks gives further lines for a deployment */
    String text(ServeStatus status, Function<String, List<String>> remarks);

    /** Reads and checks a file of deployments. Throws {@link io.mobula.yaml.Mistake} if it is wrong. */
    OpenFile open(Path file) throws IOException;

    /**
     * A file without mistakes.
     *
     * @param deploy deploys the entries with these names
     * @param run does the same, waits, and removes them when the command is stopped
     * @param classes the loader of the file's classes
     */
    record OpenFile(List<String> names, Consumer<List<String>> deploy, Consumer<List<String>> run, Closeable classes) {}
}
