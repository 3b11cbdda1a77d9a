package io.mobula.run.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DefinitionFilesTest {
    private static final byte[] VALUE = {'1'};

    @Test
    void variablesKeepTheirReleasedPaths() {
        var files = new HashMap<>(Map.of("vars.yaml", VALUE, "\0python .", VALUE));
        DefinitionFiles.putVariable(files, "size", VALUE);
        assertEquals(Map.of("vars.yaml", VALUE, "\0python .", VALUE, "\0vars.size", VALUE), files);
        assertEquals(Map.of("size", VALUE), DefinitionFiles.variables(files));

        assertEquals("(vars.size)", DefinitionFiles.pathInVersion("\0vars.size"));
        assertEquals(
                Map.of("size", VALUE),
                DefinitionFiles.variablesOfVersion(Map.of("(vars.size)", VALUE, "(vars.old).yaml", VALUE)));
    }
}
