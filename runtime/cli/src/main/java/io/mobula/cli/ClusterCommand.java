package io.mobula.cli;

import io.mobula.cli.control.ControlCommand;
import io.mobula.cli.control.RestartCommand;
import io.mobula.cli.kubernetes.OperatorCommand;
import picocli.CommandLine.Command;

@Command(
        name = "cluster",
        description =
                "Create, start, stop, restart and upgrade a cluster, make certificates, and manage the control log.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ClusterInit.class,
            ClusterCert.class,
            ClusterUp.class,
            ClusterStop.class,
            RestartCommand.class,
            ClusterUpgrade.class,
            ControlCommand.class,
            OperatorCommand.class
        })
final class ClusterCommand extends Subcommand implements Runnable {
    @Override
    public void run() {
        throw misused("Add a command: init, cert, up, down, restart, upgrade or control.");
    }
}
