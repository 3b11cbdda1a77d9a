package io.mobula.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides one cluster of three nodes to the tests of this package. Each test must leave it idle, empty and complete: a
 * test that kills a node waits for its restart. The cluster stops when the tests of another package begin.
 *
 * <p>JUnit finds this extension as a service.
 */
public final class SharedCluster implements ParameterResolver, BeforeAllCallback {
    /** Jobs share the nodes' processes. Otherwise each test would wait for three executors to start. */
    private static final List<String> SETTINGS = List.of(
            LocalCluster.WITHOUT_EXECUTORS,
            "mobula.node.resources.licence=1",
            "mobula.placement.infeasible-grace=200 ms",
            "mobula.driver.grace=4 s",
            "mobula.jobs.max-running=2");

    /** Holds the running cluster, if there is one. */
    private static final class Current implements AutoCloseable {
        private Optional<LocalCluster> running = Optional.empty();

        synchronized LocalCluster cluster() throws Exception {
            if (running.filter(LocalCluster::hasRestartsLeft).isEmpty()) {
                close();
                running = Optional.of(LocalCluster.start(3, SETTINGS));
            }
            return running.orElseThrow();
        }

        @Override
        public synchronized void close() throws IOException {
            if (running.isPresent()) running.get().close();
            running = Optional.empty();
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (!context.getRequiredTestClass().getPackage().equals(SharedCluster.class.getPackage()))
            current(context).close();
    }

    private static Current current(ExtensionContext context) {
        return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.create(SharedCluster.class))
                .computeIfAbsent(Current.class, _ -> new Current(), Current.class);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == LocalCluster.class;
    }

    /**
     * Returns the cluster. It is kept in the launcher's session, because each test class may be a separate execution.
     */
    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        try {
            return current(context).cluster();
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }
}
