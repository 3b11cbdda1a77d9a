package io.mobula.bytecode;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.StaticState.Program;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FieldChangesTest {
    static final class Formats {
        static Object assigned = new Object();
        static Object untouched = new Object();
    }

    static final class Main {
        static void main() {
            Formats.assigned = Formats.untouched;
        }
    }

    @Test
    void findsTheChangesOfASourceFileWhoseClassesAreInNoFolder() throws Exception {
        String outer = "io/mobula/bytecode/FieldChangesTest";
        var program = new Program(
                new ClassFiles(getClass().getClassLoader()),
                name -> name.startsWith(outer),
                List.of(outer),
                List.of(),
                Set::of);
        assertTrue(FieldChanges.exist(Formats.class.getDeclaredField("assigned"), program));
        assertFalse(FieldChanges.exist(Formats.class.getDeclaredField("untouched"), program));
    }
}
