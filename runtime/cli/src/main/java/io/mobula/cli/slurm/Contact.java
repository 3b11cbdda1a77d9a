package io.mobula.cli.slurm;

import io.mobula.config.ControlPeer;
import java.util.List;

/**
 * The facts with which programs and further nodes join a running cluster.
 *
 * @param port the control node's port for programs
 * @param overrides the user's settings for all nodes
 */
record Contact(ControlPeer control, int port, List<String> overrides) {
    static final String CONTROL_NODE = "node-1";

    static Contact on(MachineProbe.Facts machine, List<String> overrides) {
        List<Integer> ports = machine.freePorts();
        return new Contact(
                new ControlPeer(CONTROL_NODE, machine.host(), ports.get(1), ports.get(2)), ports.get(0), overrides);
    }

    String address() {
        return control.host() + ":" + port;
    }
}
