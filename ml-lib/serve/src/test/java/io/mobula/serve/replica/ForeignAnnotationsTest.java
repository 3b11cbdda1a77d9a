package io.mobula.serve.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignAnnotationsTest {
    /** Stands for Jakarta Validation, which the tests do not have, and for a program that uses it. */
    private static final String SOURCE = """
            package jakarta.validation;
            import java.lang.annotation.*;
            import java.util.*;
            @Retention(RetentionPolicy.RUNTIME) @interface Constraint {}
            @Constraint @Retention(RetentionPolicy.RUNTIME)
            @Target({ElementType.TYPE_USE, ElementType.PARAMETER}) @interface Size {}
            record Direct(@Size String name) {}
            record Nested(Map<String, Direct[]> all) {}
            record Element(List<@Size String> names) {}
            record Plain(String name, List<Plain> parts) { void put(@Size Plain input) {} }
            """;

    @Test
    void aConstraintThatNobodyWouldCheckIsRefused(@TempDir Path folder) throws Exception {
        Path source = Files.writeString(folder.resolve("Types.java"), SOURCE);
        String[] arguments = {"-proc:none", "-cp", folder.toString(), "-d", folder.toString(), source.toString()};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
        try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
            assertTrue(ForeignAnnotations.areKnownTo(loader));
            assertFalse(ForeignAnnotations.areKnownTo(ClassLoader.getPlatformClassLoader()));
            for (String name : List.of("Direct", "Nested", "Element"))
                assertRefused(loader.loadClass("jakarta.validation." + name), Optional.empty());
            Class<?> plain = loader.loadClass("jakarta.validation.Plain");
            ForeignAnnotations.check("/notes", plain, Optional.empty());
            assertRefused(plain, Optional.of(plain.getDeclaredMethod("put", plain)));
        }
    }

    private static void assertRefused(Class<?> input, Optional<Method> method) {
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> ForeignAnnotations.check("/notes", input, method))
                        .getMessage());
        assertTrue(message.startsWith("The route /notes would ignore the @Size of "), message);
    }
}
