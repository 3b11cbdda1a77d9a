package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.Migration;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The nodes' engine reads the values and runs the bodies that earlier releases have stored (ADR 60).
 * {@code classes.txt} lists them, without the prefix {@code io.mobula}.
 *
 * <p>A class may gain fields that are marked as {@link AddedField}. A record gains them at its end. If it has gained
 * other components, it keeps a constructor without them. An enum may gain constants.
 * The compiler derives a lambda's name from the signature of its method and from the variables that it captures.
 */
class StoredClassesTest {
    private static final Path LIST = Path.of("src/test/stored/classes.txt");

    @Test
    void everyStoredClassAndBodyKeepsItsForm() throws IOException {
        List<String> lines = Files.readAllLines(LIST);
        assertTrue(lines.size() > 200, "the list has only " + lines.size() + " lines");
        assertEquals(List.of(), lines.stream().filter(line -> !holds(line)).toList(), "These are gone or have changed");
    }

    @Test
    void aRecordGainsOnlyComponentsThatAreMarkedAsAdded() throws Exception {
        List<String> lines = Files.readAllLines(LIST);
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            if (!words[0].equals("record")) continue;
            String today = ("record " + words[1] + " " + String.join(" ", releasedFields(load(words[1])))).strip();
            assertTrue(lines.contains(today), "Mark the new components with @AddedField: " + today);
        }
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName("io.mobula." + name, false, StoredClassesTest.class.getClassLoader());
    }

    private static List<String> releasedFields(Class<?> type) {
        return fields(type)
                .filter(field -> !field.isAnnotationPresent(AddedField.class))
                .map(StoredClassesTest::describe)
                .toList();
    }

    private static boolean holds(String line) {
        List<String> words = List.of(line.split(" "));
        List<String> listed = words.subList(2, words.size());
        try {
            Class<?> type = load(words.get(1));
            return switch (words.getFirst()) {
                case "actor", "interface" -> true;
                case "class" -> releasedFields(type).equals(listed);
                case "record" -> hasStoredForm(type, listed) || isRecordWith(type, listed);
                case "enum" ->
                    Stream.of(type.getFields()).map(Field::getName).toList().containsAll(listed);
                case "body" -> hasBody(type, listed.get(0), listed.get(1));
                default -> throw new IllegalArgumentException(line);
            };
        } catch (ReflectiveOperationException | TypeNotPresentException gone) {
            return false;
        }
    }

    private static boolean isRecordWith(Class<?> type, List<String> listed) throws NoSuchMethodException {
        List<Field> first = fields(type).limit(listed.size()).toList();
        if (listed.size() < releasedFields(type).size()) {
            var _ = type.getDeclaredConstructor(
                    first.stream().map(Field::getType).toArray(Class<?>[]::new));
        }
        return type.isRecord()
                && first.stream().map(StoredClassesTest::describe).toList().equals(listed);
    }

    private static boolean hasStoredForm(Class<?> type, List<String> listed) {
        return Migration.get().formsOf(type).stream()
                .anyMatch(form -> form.components().stream()
                        .map(part -> part.name() + ":" + part.typeName().replaceFirst(".*\\.", ""))
                        .toList()
                        .equals(listed));
    }

    private static boolean hasBody(Class<?> type, String name, String descriptor) throws NoSuchMethodException {
        MethodType signature = MethodType.fromMethodDescriptorString(descriptor, type.getClassLoader());
        if (name.equals("<init>")) return type.getDeclaredConstructor(signature.parameterArray()) != null;
        return type.getDeclaredMethod(name, signature.parameterArray()).getReturnType() == signature.returnType();
    }

    private static Stream<Field> fields(Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0);
    }

    /** A field as {@code name:Type}, without packages and type arguments. */
    private static String describe(Field field) {
        String type = field.getGenericType().getTypeName().replaceFirst("<.*>", "");
        return field.getName() + ":" + type.substring(type.lastIndexOf('.') + 1);
    }
}
