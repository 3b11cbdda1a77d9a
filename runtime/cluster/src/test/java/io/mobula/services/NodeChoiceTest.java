package io.mobula.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.call.Address;
import io.mobula.driver.ConnectTarget;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeChoiceTest {
    private static final List<Address> NODES = ConnectTarget.parseAll("a:1, b:1,c:1");

    private static void refuse(Address node) {
        throw new ConnectionException(ErrorCode.CONNECTION_REFUSED, node + " is down.", null);
    }

    @Test
    void passesNodesThatRefuseOrStaySilent() {
        var over = new CompletableFuture<Boolean>();
        Address chosen = NodeChoice.firstToAnswer(NODES, node -> {
            if (node.equals(NODES.get(0))) refuse(node);
            if (node.equals(NODES.get(1))) over.join();
        });
        over.complete(true);
        assertEquals(NODES.get(2), chosen);
    }

    @Test
    void givesTheReasonOfEachNodeIfNoneAnswers() {
        String message = assertThrows(
                        ConnectionException.class, () -> NodeChoice.firstToAnswer(NODES, NodeChoiceTest::refuse))
                .getMessage();
        for (Address node : NODES) assertTrue(message.contains(node + " is down."), message);
    }

    @Test
    void doesNotAskASingleNode() {
        assertEquals(NODES.getFirst(), NodeChoice.firstToAnswer(NODES.subList(0, 1), NodeChoiceTest::refuse));
    }
}
