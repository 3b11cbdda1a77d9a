package io.mobula.cli.control;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.text.Console;
import io.mobula.discovery.Inventory;
import java.util.List;
import java.util.Optional;

/** Updates the setting {@code control.nodes} after a change of the nodes that keep the control log: writes it into the files of {@code mobula cluster up}, or tells the operator to change it. */
final class KeeperSettings {
    private KeeperSettings() {}

    static void update(ClusterFolder folder, ControlReport report, Console console) {
        List<String> keepers =
                report.keepers().stream().map(ControlReport.Keeper::node).toList();
        if (folder.rewriteKeepers(keepers)) return;
        Optional<Inventory> hosts =
                Inventory.read(folder).filter(inventory -> inventory.names().containsAll(keepers));
        if (hosts.isPresent()) {
            hosts.get().withControl(keepers).write(folder);
            console.line(
                    "  Run `mobula cluster up`, which writes the new control nodes into the settings of all hosts.");
            return;
        }
        console.line("  In the configuration of every node, set mobula.control.nodes to these nodes: "
                + String.join(", ", keepers) + ".");
    }
}
