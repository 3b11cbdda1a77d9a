package io.mobula.serve.spi;

import io.mobula.api.Mobula;
import io.mobula.serve.Deployment;
import io.mobula.serve.Handle;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads the entries of a file of deployments that name no Java class. Each file gets a new reader.
 *
 * @param <A> the class of the replicas' objects
 */
public interface EntryReader<A> {
    /**
     * An entry without mistakes.
     *
     * @param deploy gets the deployment when it has a cluster and its token, and the session of that cluster
     * @param code identifies the code that the entry brings beside the class path
     */
    record Entry<A>(
            Deployment<A> deployment, BiFunction<Deployment<A>, Mobula, Handle<A>> deploy, Optional<String> code) {}

    Class<A> type();

    /** The keys that it reads at the top of the file. */
    List<String> fileKeys();

    /** The keys that it reads in an entry. These replace the keys for Java's classes and routes. */
    List<String> entryKeys();

    boolean claims(YamlNode entry);

    /**
     * Throws {@link io.mobula.yaml.Mistake} if the entry is wrong.
     *
     * @param deployment has the options of all other keys
     * @param folder the base of relative paths
     */
    Entry<A> read(Deployment<A> deployment, YamlNode entry, YamlNode file, Path folder);

    /** A folder that the command must offer to the nodes, for the entries that were read. */
    default Optional<Path> neededFolder() {
        return Optional.empty();
    }
}
