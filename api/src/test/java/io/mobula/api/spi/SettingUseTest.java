package io.mobula.api.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Task;
import io.mobula.api.spi.SettingUse.Kind;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SettingUseTest {
    private static List<String> uses(Task<?> body) {
        Body taken = Body.of(body);
        return SettingUse.read(taken.resolved().owner, taken.code()).stream()
                .map(use -> use.kind() + " " + use.name())
                .toList();
    }

    @Test
    void findsVariablesAndPropertiesThatABodyReads() {
        assertEquals(List.of("VARIABLE DATA_DIR"), uses(() -> System.getenv("DATA_DIR")));
        assertEquals(List.of("PROPERTY batch"), uses(() -> Integer.getInteger("batch", 32)));
        assertEquals(List.of("PROPERTY rate"), uses(() -> System.getProperty("rate", "0.1")));
        assertEquals(List.of("VARIABLE MODEL"), uses(() -> model()));
        assertEquals(List.of(), uses(() -> "DATA_DIR".length()));
    }

    private static final class Constants {
        static final int SIZE = Integer.getInteger("size", 1);
        static final List<String> FIXED = List.of("a");
        static final int TWICE = 2 * SIZE;
        static final String RATE = System.getenv().getOrDefault("RATE", "1");
        static final String TRAIN = root() + "/train";
        static final String TEST = root() + "/test";

        private static String root() {
            return System.getenv("ROOT");
        }
    }

    @Test
    void findsTheSettingsBehindConstants() {
        assertEquals(List.of("PROPERTY size"), uses(() -> Constants.SIZE));
        assertEquals(List.of("PROPERTY size"), uses(() -> Constants.TWICE));
        assertEquals(List.of("VARIABLE RATE"), uses(() -> Constants.RATE));
        assertEquals(List.of("VARIABLE ROOT"), uses(() -> Constants.TRAIN));
        assertEquals(List.of("VARIABLE ROOT"), uses(() -> Constants.TEST));
        assertEquals(List.of(), uses(() -> Constants.FIXED));
    }

    private static String model() {
        return System.getenv("MODEL");
    }

    @Test
    void onlyWhatThisProcessHasDiffersFromANode() {
        Set<String> usual = Set.of("PATH", "HOME", "USER", "LANG", "TZ", "PWD", "TMPDIR", "HOSTNAME");
        System.getenv().keySet().stream()
                .filter(name -> !usual.contains(name))
                .forEach(name -> assertTrue(new SettingUse(Kind.VARIABLE, name, 0).isSetHere(), name));
        assertFalse(new SettingUse(Kind.VARIABLE, "PATH", 0).isSetHere(), "every process has one");
        assertFalse(new SettingUse(Kind.VARIABLE, "no such variable", 0).isSetHere());
        assertFalse(new SettingUse(Kind.PROPERTY, "java.version", 0).isSetHere());
        assertFalse(new SettingUse(Kind.PROPERTY, "no.such.property", 0).isSetHere());
    }
}
