package io.mobula.api.error;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ErrorCodeTest {
    @Test
    void everyExceptionCarriesACode() {
        Set<Class<?>> carrying = new HashSet<>();
        for (ErrorCode code : ErrorCode.values()) carrying.add(code.type());

        for (Class<?> type : concrete(MobulaException.class)) {
            assertTrue(carrying.contains(type), type + " carries no code");
        }
        for (ErrorCode code : ErrorCode.values()) {
            assertFalse(Modifier.isAbstract(code.type().getModifiers()), code + " belongs to an abstract class");
        }
    }

    private static List<Class<?>> concrete(Class<?> root) {
        return Arrays.stream(root.getPermittedSubclasses())
                .flatMap(type -> type.isSealed() ? concrete(type).stream() : List.<Class<?>>of(type).stream())
                .toList();
    }
}
