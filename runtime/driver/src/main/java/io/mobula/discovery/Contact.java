package io.mobula.discovery;

import io.mobula.config.ControlPeer;
import java.util.List;

/**
 * The facts with which programs and further nodes join a running cluster.
 *
 * @param port the control node's port for programs
 * @param overrides the user's settings for all nodes
 */
public record Contact(ControlPeer control, int port, List<String> overrides) {
    public static final String CONTROL_NODE = "node-1";

    public String address() {
        return control.host() + ":" + port;
    }
}
