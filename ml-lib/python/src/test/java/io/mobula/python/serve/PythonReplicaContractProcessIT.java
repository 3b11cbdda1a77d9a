package io.mobula.python.serve;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.cluster.SharedTestCluster;
import io.mobula.cluster.TestCluster;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtendWith;

/** Repeats the tests of Python's replicas on a cluster of processes. */
@ExtendWith(SharedTestCluster.class)
class PythonReplicaContractProcessIT extends PythonReplicaTest {
    private static final Pattern HINT =
            Pattern.compile("(error id \\w+)(?:; on a cluster, see `mobula logs (actor-\\w+)`)?");

    /** The lines may reach the log after the answer. */
    private static final int MAX_LOOKS = 5;

    private final TestCluster cluster;

    PythonReplicaContractProcessIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    protected Mobula connect() throws Exception {
        return cluster.connect();
    }

    /** Follows the answer's hint, as the owner of the deployment would. A listener's own errors are in its node's log. */
    @Override
    void assertOnlyLogged(String text, String answer) {
        assertFalse(answer.contains(text), answer);
        Matcher hint = HINT.matcher(answer);
        assertTrue(hint.find(), answer);
        String log = "";
        for (int look = 0; look < MAX_LOOKS; look++) {
            log = hint.group(2) != null
                    ? logOf(hint.group(2))
                    : cluster.nodes().stream().map(node -> logOf(node.name())).collect(Collectors.joining());
            int entry = log.indexOf(hint.group(1));
            if (entry >= 0 && log.indexOf(text, entry) >= 0) return;
        }
        throw new AssertionError("The log lacks " + text + " for the answer " + answer + ":\n" + log);
    }

    private String logOf(String subject) {
        return assertDoesNotThrow(() -> TestCluster.command(cluster.dir(), "logs", subject));
    }
}
