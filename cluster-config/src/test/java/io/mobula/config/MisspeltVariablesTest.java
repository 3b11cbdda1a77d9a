package io.mobula.config;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisspeltVariablesTest {
    private static void start(Map<String, String> environment) {
        MisspeltVariables.refuseIn(environment);
        var _ = MobulaConfig.load(new ConfigSources(Optional.empty(), List.of(), Map.of(), environment));
    }

    @ParameterizedTest
    @CsvSource({
        "MOBULA_NODE_CPU, MOBULA_NODE_CPUS",
        "MOBULA_API_PUBLICURL, MOBULA_API_PUBLIC_URL",
        "MOBULA_ADRESS, MOBULA_ADDRESS",
        "MOBULA_TOKNE, MOBULA_TOKEN"
    })
    void aSlipIsRefusedWithTheRightName(String slip, String right) {
        String message = assertThrows(ConfigInvalidException.class, () -> start(Map.of(slip, "1")))
                .getMessage();
        assertTrue(message.contains(slip + " is no variable of Mobula. Did you mean " + right + "?"), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ADDRESS", "ASSET", "ASSETS", "ATTEMPT", "CA", "CACHE", "COMMAND", "CONFIG", "DASHBOARD_PORT", "DIR",
                "FLAGS", "JDK", "JOB", "JOB_TOKEN", "LIB", "LOG_TO_DRIVER", "OUTCOME", "PARTITION", "PLACE", "PROJECT",
                "TOKEN", "UPLOAD", "PORT", "SERVICE_HOST", "MY_OWN_SWITCH", "ADDRESS2", "TOKEN1", "NODE1_CPUS",
                        "API_PUBLIC_URL_2"
            })
    void otherVariablesOfMobulaAndOfTheUserPass(String name) {
        assertDoesNotThrow(() -> start(Map.of("MOBULA_" + name, "1")));
    }

    @Test
    void aSimilarNameBesideTheRightOneOrFromKubernetesPasses() {
        assertDoesNotThrow(() -> start(Map.of("MOBULA_PROJECT", "a", "MOBULA_PROJECTS", "a,b")));
        assertDoesNotThrow(() -> start(Map.of("MOBULA_NODES_PORT", "tcp://10.0.0.1:7400")));
    }
}
