package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.DetachedProcesses;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.serve.replica.ReplicaVariables;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Variables on an embedded node, and those that are refused. {@link VariablesProcessIT} has the cluster. */
@Timeout(60)
class ReplicaVariablesTest {
    static final class Model {
        final Map<String, String> variables = ReplicaContext.current().environment();
    }

    @Test
    void embeddedReplicasHaveVariablesAndSecretsInTheirContext(@TempDir Path folder) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                Serve serve = Serve.on(mobula)) {
            Deployment<Model> described = serve.deployment("model", Model.class)
                    .environment("MODEL_SIZE", "small")
                    .environmentSecret("MODEL_KEY", "model-key");
            assertEquals(
                    ErrorCode.SECRET_UNKNOWN,
                    assertThrows(ValueException.class, () -> described.deploy(Model::new))
                            .code());
            mobula.secrets().set("model-key", "k3y-of-the-model");
            Handle<Model> model = described.deploy(Model::new);
            assertEquals(
                    List.of("small", "k3y-of-the-model"),
                    model.call(m -> List.of(m.variables.get("MODEL_SIZE"), m.variables.get("MODEL_KEY")))
                            .get());
            assertNull(System.getenv("MODEL_SIZE"));
        }
    }

    @Test
    void wrongNamesAndForgedSecretsAreRefused() {
        Deployment<Model> model = Deployment.of("model", Model.class);
        for (String name : List.of("", " ", "A=B")) {
            assertThrows(IllegalArgumentException.class, () -> model.environment(name, "x"));
            assertThrows(IllegalArgumentException.class, () -> model.environmentSecret(name, "x"));
        }
        assertThrows(IllegalArgumentException.class, () -> model.environment("A", ProcessVariables.ofSecret("key")));
    }

    @Test
    void variablesThatNoProcessCanHaveStayInTheContext() {
        Mobula cluster = (Mobula) Proxy.newProxyInstance(
                Mobula.class.getClassLoader(),
                new Class<?>[] {Mobula.class, DetachedProcesses.class},
                (_, _, _) -> true);
        assertEquals(Map.of("A", "x"), ReplicaVariables.ofProcesses(cluster, "model", Map.of("A", "x")));
        for (String value : List.of("x\0", "x".repeat(ProcessVariables.MOST_BYTES)))
            assertEquals(Map.of(), ReplicaVariables.ofProcesses(cluster, "model", Map.of("A", value)));
    }
}
