package io.mobula.api.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class OptionalModulesTest {
    @Test
    void aCommandRepeatsTheModulesOfItsClassPath() {
        String usual = "/m/lib/mobula-api-1.jar:/app/mobula-onnx-1.jar";

        assertEquals("mobula", OptionalModules.command(usual));
        assertEquals(
                "mobula --with data,s3",
                OptionalModules.command(usual + ":/m/modules/s3/mobula-s3-1.jar:/m/modules/data/mobula-data-1.jar"));
    }
}
