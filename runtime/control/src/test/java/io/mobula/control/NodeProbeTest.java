package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlState.Member;
import io.mobula.core.control.Finding;
import io.mobula.core.control.Release;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Timeout(60)
class NodeProbeTest {
    private static Member member(String machine, int port, long pid) {
        var node = new ClusterView.Node(ProcessId.node(1, 1), "a", machine, "", "", Demand.NONE, false, pid);
        return new Member(node, "pekko://mobula@127.0.0.1:" + port + "#7", Release.UNKNOWN);
    }

    private static Finding find(Member silent) {
        Member leader = member("here", 0, ProcessHandle.current().pid());
        return new NodeProbe(silent, Optional.of(leader), Duration.ofSeconds(30)).find();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
    }

    @Test
    void aNodeOnAnotherMachineIsJudgedByItsPortEvenIfItAcceptsNothing() throws IOException {
        Member node;
        try (ServerSocket port = listen()) {
            node = member("elsewhere", port.getLocalPort(), 1);
            assertEquals(Finding.LISTENING, find(node));
        }
        assertEquals(Finding.REFUSED, find(node));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aNodeOnTheLeadersMachineIsJudgedByItsProcess() throws Exception {
        Process process = new ProcessBuilder("cat").start();
        try (ServerSocket port = listen()) {
            Member node = member("here", port.getLocalPort(), process.pid());
            assertEquals(Finding.RUNNING, find(node));
            assertEquals(
                    0,
                    new ProcessBuilder("sh", "-c", "kill -STOP " + process.pid())
                            .start()
                            .waitFor());
            while (find(node) != Finding.SUSPENDED && !Thread.currentThread().isInterrupted()) Thread.onSpinWait();
            assertEquals(Finding.SUSPENDED, find(node));
            process.destroyForcibly().waitFor();
            assertEquals(Finding.ENDED, find(node));
        } finally {
            process.destroyForcibly();
        }
    }
}
