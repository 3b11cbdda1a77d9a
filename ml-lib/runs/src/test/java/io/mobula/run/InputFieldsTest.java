package io.mobula.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class InputFieldsTest {
    @Test
    void addedFieldsKeepTheirText() {
        String usual = """
                {"a": -0.0, "b" : 1.10 , "ä\\"": "x\\n}", "d": [1, {"e": null}], "f": true, "g": 12345678901234567890}""";
        assertEquals("""
                {"a":-0.0,"b":1.10,"ä\\"":"x\\n}","d":[1, {"e": null}],"g":12345678901234567890,"f":null}""", InputFields.complete("{\"f\": null}", List.of(usual)));
    }

    @Test
    void onlyTheFieldsOnWhichAllAgreeAreAdded() {
        assertEquals("{\"a\":1}", InputFields.complete("{}", List.of("{\"a\": 1, \"b\": 1}", "{\"b\":2,\"a\":1}")));
        assertEquals("{ }", InputFields.complete("{ }", List.of("{\"a\": 1}", "null")));
    }

    @Test
    void aTextThatIsNoProperObjectStaysAsItIs() {
        for (String given : List.of("null", "[1]", "{\"b\": 1, \"b\": 2}", "{\"b\": 1} 2", "{\"b\": "))
            assertEquals(given, InputFields.complete(given, List.of("{\"a\": 1}")));
    }
}
