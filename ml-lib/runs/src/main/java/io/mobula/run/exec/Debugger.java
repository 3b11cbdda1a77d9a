package io.mobula.run.exec;

import io.mobula.api.spi.command.CommandProvider;

/** The debugger in which {@code mobula runs debug} runs a body. */
public enum Debugger {
    JAVA,
    PDB,
    /** The body calls no function of the user in its own process or worker. A command is an example. */
    NONE;

    /** The user's terminal. It is bound while a body runs whose Python function must stop in pdb. */
    public static final ScopedValue<CommandProvider.Terminal> PDB_TERMINAL = ScopedValue.newInstance();
}
