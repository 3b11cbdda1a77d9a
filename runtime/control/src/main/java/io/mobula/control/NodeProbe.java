package io.mobula.control;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.Finding;
import io.mobula.probe.LocalProcesses;
import io.mobula.probe.PortProbe;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks the operating system about a silent node (CTL-15): by its process id if it shares the leader's machine, otherwise by a connection to its Pekko port.
 *
 * @param leader the leader's own node; empty before the log lists it
 */
record NodeProbe(ControlState.Member silent, Optional<ControlState.Member> leader, Duration timeout) {
    /** Probes on a platform thread, because tasks may occupy all carriers of virtual threads. Calls {@code done} exactly once. */
    void start(Consumer<Finding> done) {
        Threads.daemon("mobula-probe").start(() -> done.accept(find()));
    }

    Finding find() {
        if (leader.filter(this::isNeighbour).isEmpty()) return byPort();
        return switch (LocalProcesses.state(silent.node().pid())) {
            case ENDED -> Finding.ENDED;
            case SUSPENDED -> Finding.SUSPENDED;
            case RUNNING -> Finding.RUNNING;
            case EXISTS -> byPort();
        };
    }

    /** Whether the silent node is another process at the leader's address. With different addresses, a network may lie between two processes of one machine. */
    private boolean isNeighbour(ControlState.Member own) {
        ClusterView.Node node = silent.node();
        return node.host().equals(own.node().host())
                && node.pid() != own.node().pid()
                && host(silent).equals(host(own));
    }

    private Finding byPort() {
        String address = MembershipSystem.addressOf(silent.member());
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        return switch (PortProbe.ask(host(silent), port, timeout)) {
            case ACCEPTED -> Finding.LISTENING;
            case REFUSED -> Finding.REFUSED;
            case NONE -> Finding.NO_ANSWER;
        };
    }

    private static String host(ControlState.Member member) {
        String address = MembershipSystem.addressOf(member.member());
        return address.substring(0, address.lastIndexOf(':'));
    }
}
