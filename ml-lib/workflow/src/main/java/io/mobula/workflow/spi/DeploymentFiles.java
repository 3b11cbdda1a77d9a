package io.mobula.workflow.spi;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives {@code mobula apply} the deployments of files and of a cluster. The library for serving provides it. */
public interface DeploymentFiles {
    /** A file of deployments without mistakes. */
    interface Opened extends Closeable {
        List<String> names();

        /**
         * Identifies all that an entry would deploy: its keys, code, files, model and secrets. Throws if the project lacks the
         * model or a secret.
         */
        String hash(String name, Mobula mobula);

        /**
         * Says in words how the entry's alias in MLflow has moved since this version was deployed; empty if it has not, or if
         * the entry has no such alias. Throws if MLflow cannot tell.
         */
        Optional<String> movedAlias(String name, long version, Mobula mobula);

        /** Deploys these entries, and waits for them. The terminal's session must be new, or of this file. */
        void deploy(List<String> names, CommandProvider.Terminal terminal);
    }

    Opened open(Path file) throws IOException;

    /** The version that was deployed last, for each deployment of the project. */
    Map<String, Long> versions(Mobula mobula);

    void remove(String name, Mobula mobula);
}
