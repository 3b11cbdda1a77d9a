package io.mobula.folders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.JavaSettings;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolVariablesTest {
    @ParameterizedTest
    @CsvSource({
        "REQUESTS_CA_BUNDLE, /laptop/company.pem, true",
        "CURL_CA_BUNDLE, /laptop/company.pem, true",
        "CUDA_HOME, /laptop/cuda, true",
        "CC, /laptop/bin/clang -O2, true",
        "HF_HOME, /laptop/models, true",
        "PROJ_DATA, /laptop/proj, true",
        "HF_HOME, /laptop/project/models, false",
        "HF_HOME, /, false",
        "CC, /bin/sh -e, false",
        "CC, gcc, false",
        "DATA_HOME, /laptop/data, false"
    })
    void onlyThePlaceOfAToolThatTheNodeLacksStaysBehind(String name, String value, boolean stays) {
        assertEquals(stays, JavaSettings.namesAbsentTool(name, value, Path.of("/laptop/project")));
    }
}
