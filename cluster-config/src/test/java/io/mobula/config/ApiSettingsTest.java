package io.mobula.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ApiSettingsTest {
    private static final Machine MACHINE = new Machine(8, 16L << 30, "box", Path.of("/home/u"), Path.of("/srv"));

    @Test
    void theRetiredSettingForTokensChangesNothing() {
        assertEquals(load(), load("api.require-token=always"));
        assertEquals(load(), load("api.require-token=auto"));
    }

    @Test
    void theServerUsesTlsIfItsNodeDoes() {
        assertFalse(load().tls());
        assertTrue(load("profile=lan", "tls.ca=/ca.crt").tls());
        assertFalse(load("profile=lan", "tls.ca=/ca.crt", "api.tls=off").tls());
    }

    @Test
    void theServerCanBeTurnedOff() {
        assertEquals(Optional.empty(), load("api.port=off").port());
    }

    @Test
    void refusesPlainHttpOnANetworkUnlessAskedAndWildcardsAsOrigins() {
        for (String setting :
                List.of("api.host=0.0.0.0", "api.allowed-origins=[\"*\"]", "api.require-token=never", "api.port=70000"))
            assertThrows(ConfigInvalidException.class, () -> load(setting), setting);
    }

    @Test
    void aCollectorNeedsAnHttpUrlAndTheServer() {
        String collector = "metrics.otlp-endpoint=http://collector:4318/v1/metrics";
        assertEquals(
                Optional.of(URI.create("http://collector:4318/v1/metrics")),
                ConfigLoader.load(ConfigSources.none().withOverrides(List.of(collector)), MACHINE)
                        .monitoring()
                        .otlpEndpoint());
        assertThrows(ConfigInvalidException.class, () -> load(collector, "api.port=off"));
        for (String setting :
                List.of("metrics.otlp-endpoint=collector:4318", "metrics.otlp-interval=1ms", "log.format=xml"))
            assertThrows(ConfigInvalidException.class, () -> load(setting), setting);
    }

    @Test
    void tracesNeedAnHttpUrlButNoServer() {
        var settings = List.of("traces.otlp-endpoint=http://collector/in", "traces.sample-ratio=0.5", "api.port=off");
        assertEquals(
                new MonitoringConfig.Traces(Optional.of(URI.create("http://collector/in")), 0.5, Optional.empty()),
                ConfigLoader.load(ConfigSources.none().withOverrides(settings), MACHINE)
                        .monitoring()
                        .traces());
        for (String setting : List.of("traces.otlp-endpoint=collector:4318", "traces.sample-ratio=2"))
            assertThrows(ConfigInvalidException.class, () -> load(setting), setting);
    }

    private static ApiConfig load(String... overrides) {
        return ConfigLoader.load(ConfigSources.none().withOverrides(List.of(overrides)), MACHINE)
                .api();
    }
}
