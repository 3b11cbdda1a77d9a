package io.mobula.python.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.python.Python;
import io.mobula.python.PythonModel;
import io.mobula.python.PythonService;
import io.mobula.serve.Autoscaling;
import io.mobula.serve.Deployment;
import io.mobula.serve.ErrorLog;
import io.mobula.serve.Handle;
import io.mobula.serve.ServeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Python classes with an object for each key, and with a metric. */
@Timeout(120)
@ExtendWith(ErrorLog.class)
class PythonKeysTest extends ServingFixture {
    private static final Path CODE = Path.of("src/test/resources/serving");

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void theObjectsOfAllKeysShareOneWorker(@TempDir Path folder) throws IOException {
        Files.copy(CODE.resolve("tenants.py"), folder.resolve("tenants.py"));
        Path file = Files.writeString(folder.resolve("serve.yaml"), """
                python: {interpreter: python3}
                deployments:
                  tenants:
                    python: "tenants:Tenant"
                    with: {words: [hello]}
                    key: {query: tenant}
                    object-per-key: 2
                    autoscale: {min: 1, max: 1, target-metric: 10}
                    post: {/greet: greet, /events: events}
                    get-stream: {/letters: letters}
                """);
        assertEquals("0 Deployed tenants, version 1.\n", command("deploy", file));
        assertHas("\"name\":\"tenant\"", get("/-/openapi/tenants.json"));
        assertEquals("200 \"hello a\"", post("/greet?tenant=a", "{}").join());
        assertEquals("200 \"hello я\"", post("/greet?tenant=%D1%8F", "{}").join());
        assertEquals("200 \"b\"\n\"c\"\n", get("/letters?tenant=bc"));
        assertEquals(
                "400 {\"error\":\"No such tenant\"}",
                post("/greet?tenant=unknown", "{}").join());
        assertOnlyLogged("MemoryError", post("/greet?tenant=huge", "{}").join());
        assertEquals(
                "200 \"+a +я -a +bc -я +unknown +huge\"",
                post("/events?tenant=bc", "{}").join());
        Handle<PythonModel> handle = serve.handle("tenants", PythonModel.class);
        assertEquals(
                "hello d",
                handle.withKey("d").call(m -> m.call(String.class, "greet", 1)).get());
    }

    @Test
    void aClassThatLacksTheKeyOrTheMetricIsRefused() {
        PythonService plain = Python.project(CODE, "python3").service("tenants:Plain");
        Deployment<PythonModel> deployment = serve.deployment("plain", PythonModel.class);
        assertHas(
                "Plain is called with the further argument key",
                assertThrows(ServeException.class, () -> plain.deploy(deployment.objectPerKey(2)))
                        .getMessage());
        Deployment<PythonModel> scaled =
                deployment.autoscale(Autoscaling.between(1, 2).targetMetric(1));
        assertHas(
                "has no method scaling_metric",
                assertThrows(ServeException.class, () -> plain.deploy(scaled)).getMessage());
    }
}
