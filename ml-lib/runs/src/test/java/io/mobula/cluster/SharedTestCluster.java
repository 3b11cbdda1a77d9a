package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.cli.cluster.ClusterFolder;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives all tests of a JVM one cluster of two nodes with TLS. A parameter of the type {@link TestCluster} gets the
 * cluster. One of the type {@link Mobula} gets a session, which is closed with the class or the test that asks for it.
 *
 * <p>A test must leave no running work and no deployment, and must expect the ended runs of other tests. It may kill a
 * node, because the next session waits for the restart. It must not stop the cluster.
 */
public final class SharedTestCluster implements ParameterResolver {
    private static final Namespace NAMESPACE = Namespace.create(SharedTestCluster.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestCluster.class || type == Mobula.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        TestCluster cluster = context.getStore(StoreScope.LAUNCHER_SESSION, NAMESPACE)
                .computeIfAbsent(TestCluster.class, _ -> start(), TestCluster.class);
        if (parameter.getParameter().getType() == TestCluster.class) return cluster;
        return context.getStore(NAMESPACE).computeIfAbsent(Mobula.class, _ -> connect(cluster), Mobula.class);
    }

    private static TestCluster start() {
        try {
            TestCluster cluster = TestCluster.start(
                    Files.createTempDirectory("mobula-shared"),
                    TestCluster.WITH_LIBRARY,
                    2,
                    "tls.mode=on",
                    "node.unix-socket=off", // Such a socket has no TLS.
                    "api.port=0",
                    "store.memory=512 MiB",
                    "control.node-timeout=20s");
            try {
                assertOnlyTls(cluster);
            } catch (IOException | AssertionError failed) {
                cluster.close();
                throw failed;
            }
            return cluster;
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static void assertOnlyTls(TestCluster cluster) throws IOException {
        var folder = new ClusterFolder(cluster.dir());
        for (var node : cluster.nodes()) {
            var withoutAuthority = ConnectOptions.to(node.address())
                    .withToken(Files.readString(folder.token()).strip())
                    .withDirectory(folder.logs());
            var refusal = assertThrows(ConnectionException.class, () -> Mobula.connect(withoutAuthority));
            assertEquals(ErrorCode.TLS_REFUSED, refusal.code(), refusal.getMessage());
            assertTrue(Files.notExists(folder.nodeData(node.name()).resolve("node.sock")));
        }
    }

    private static Mobula connect(TestCluster cluster) {
        try {
            return cluster.connect();
        } catch (IOException | InterruptedException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
