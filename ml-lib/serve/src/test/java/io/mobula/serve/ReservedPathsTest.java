package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReservedPathsTest extends SharedServeFixture {
    @Test
    void routesGetThePathsThatTheInferenceProtocolDoesNotUse() throws Exception {
        var _ = serve.deployment("app", Object.class)
                .route("/{rest...}", WebRequest.class, (_, request) -> request.rawPath())
                .postBatched("/v2/words", String.class, (_, words) -> words)
                .deploy(Object::new);
        for (String path : List.of("/v2/items", "/v2/healthy"))
            assertEquals("200 \"" + path + "\"", ask("GET " + path, ""));
        assertEquals("200 \"a\"", ask("POST /v2/words", "\"a\""));
        assertEquals("200 {\"live\":true}", ask("GET /v2//health/live", ""));
        assertHas("404 ", ask("GET /v2/models/none", ""));
    }
}
