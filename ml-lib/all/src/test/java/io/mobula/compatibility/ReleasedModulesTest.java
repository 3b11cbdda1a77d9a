package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A registered workflow keeps its jars of the optional modules, such as {@code mobula-data}, and gets the engine of its
 * nodes (ADR 60). {@code module-links.txt} lists the internal classes and members that the jars of the last release name,
 * in the form of {@code javap -v}.
 */
class ReleasedModulesTest {
    private static final ClassLoader LOADER = ReleasedModulesTest.class.getClassLoader();

    @Test
    void theEngineHasAllThatReleasedModulesCall() throws IOException {
        List<String> links = Files.readAllLines(Path.of("src/test/stored/module-links.txt"));
        assertTrue(links.size() > 80, "the list has only " + links.size() + " lines");
        assertEquals(
                List.of(), links.stream().filter(link -> !exists(link)).toList(), "These are gone or have changed");
    }

    /** @param link a class, or {@code CLASS.MEMBER:DESCRIPTOR} */
    private static boolean exists(String link) {
        String[] parts = link.split("[.:]", -1);
        try {
            Class<?> type = Class.forName(parts[0].replace('/', '.'), false, LOADER);
            if (parts.length == 1) return true;
            if (!parts[2].startsWith("("))
                return type.getField(parts[1]).getType().descriptorString().equals(parts[2]);
            MethodType signature = MethodType.fromMethodDescriptorString(parts[2], LOADER);
            if (parts[1].equals("<init>")) return type.getConstructor(signature.parameterArray()) != null;
            return Stream.of(type.getMethods())
                    .anyMatch(method -> method.getName().equals(parts[1])
                            && signature.equals(
                                    MethodType.methodType(method.getReturnType(), method.getParameterTypes())));
        } catch (ReflectiveOperationException | TypeNotPresentException gone) {
            return false;
        }
    }
}
