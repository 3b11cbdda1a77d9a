package io.mobula.workflow.debug;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

class DebugPortTest {
    @Test
    void aProcessOfThisUserIsAdmitted() throws Exception {
        try (var port = new DebugPort(0);
                var debugger = new Socket(InetAddress.ofLiteral(DebugPort.HOST), port.number());
                Socket accepted = port.accept()) {
            assertEquals(debugger.getLocalPort(), accepted.getPort());
        }
    }

    @Test
    void onlyTheOwnerOfTheConnectingEndCounts() {
        List<String> table = List.of(
                "   0: 0100007F:138D 0100007F:C350 01 00000000:00000000 00:00000000 00000000  1000        0 71 1",
                "   1: 0100007F:C350 0100007F:138D 01 00000000:00000000 00:00000000 00000000  1001        0 72 1");

        assertTrue(DebugPort.lists(table, 50_000, 5005, "1001"));
        assertFalse(DebugPort.lists(table, 50_000, 5005, "1000"));
        assertFalse(DebugPort.lists(table, 50_000, 5005, "0"));
    }
}
