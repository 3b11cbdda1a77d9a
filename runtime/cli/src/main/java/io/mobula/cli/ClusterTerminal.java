package io.mobula.cli;

import io.mobula.api.spi.command.CommandProvider;
import io.mobula.cli.job.Target;
import java.nio.file.Path;

/** The terminal that provided commands get. Commands of Mobula's own modules cast to it to use the runtime's services. */
public interface ClusterTerminal extends CommandProvider.Terminal {
    /** The selected cluster. */
    Target target();

    /** The folder that {@code --dir} selects. It may not exist. */
    Path folder();

    /** Throws {@link IllegalArgumentException} if the command line has this common option, such as {@code --project}. */
    void refuseOption(String name, String reason);
}
