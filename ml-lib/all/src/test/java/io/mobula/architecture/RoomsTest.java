package io.mobula.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Many classes of two large packages cannot move, because released programs, libraries and stored runs name them. The
 * files in {@code src/test/rooms} divide each package into rooms, and say which other rooms a room may use.
 */
class RoomsTest {
    /** @param uses only rooms that stand above it in the file, so the rooms form no cycle */
    private record Room(String name, Set<String> uses) {
        boolean mayUse(Room other) {
            return equals(other) || uses.contains(other.name);
        }
    }

    @ParameterizedTest
    @CsvSource({"io.mobula.workflow, false", "io.mobula.api.spi, true"})
    void eachClassHasARoomAndUsesOnlyTheRoomsThatAreOpenToIt(String name, boolean withSubpackages) throws IOException {
        Map<String, Room> rooms = readRooms(Path.of("src/test/rooms", name + ".txt"));
        List<JavaClass> classes = new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .withImportOption(location -> !location.contains("-tests.jar"))
                        .withImportOption(location -> location.matches(classesIn(name, withSubpackages)))
                        .importPackages(name)
                        .stream()
                        .toList();
        var found = new TreeSet<String>();
        classes.forEach(type -> found.add(outermost(type)));
        assertEquals(
                new TreeSet<>(rooms.keySet()), found, "Give each class a room, or move it to a subpackage of workflow");

        var crossings = new TreeSet<String>();
        for (JavaClass type : classes)
            for (Dependency use : type.getDirectDependenciesFromSelf()) {
                JavaClass used = use.getTargetClass().getBaseComponentType();
                if (!classes.contains(used)) continue;
                Room from = rooms.get(outermost(type));
                Room to = rooms.get(outermost(used));
                if (!from.mayUse(to))
                    crossings.add(
                            "%s (%s) uses %s (%s)".formatted(outermost(type), from.name, outermost(used), to.name));
            }
        assertEquals(Set.of(), crossings);
    }

    private static Pattern classesIn(String name, boolean withSubpackages) {
        return Pattern.compile(".*/" + name.replace('.', '/') + (withSubpackages ? "(/[a-z]+)*" : "") + "/[A-Z][^/]*");
    }

    private static String outermost(JavaClass type) {
        return type.getName().substring(type.getPackageName().length() + 1).replaceFirst("\\$.*", "");
    }

    /** A line {@code room: other other} begins a room. The indented lines below it name its classes. */
    private static Map<String, Room> readRooms(Path file) throws IOException {
        var byClass = new HashMap<String, Room>();
        var rooms = new ArrayList<Room>();
        for (String line : Files.readAllLines(file)) {
            if (line.isBlank() || line.startsWith("#")) continue;
            List<String> words = List.of(line.strip().split(":? +|:$"));
            if (line.startsWith(" ")) {
                words.forEach(type -> byClass.put(type, rooms.getLast()));
                continue;
            }
            var room = new Room(words.getFirst(), Set.copyOf(words.subList(1, words.size())));
            var unknown = new TreeSet<>(room.uses);
            rooms.forEach(above -> unknown.remove(above.name));
            assertEquals(Set.of(), unknown, "The room " + room.name + " may use only rooms above it");
            rooms.add(room);
        }
        return byClass;
    }
}
