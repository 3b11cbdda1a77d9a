package io.mobula.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.mobula.attach.proto.ToNodeProto;
import io.mobula.call.proto.HelloProto;
import io.mobula.control.proto.ControlEntryProto;
import io.mobula.entries.proto.EntryLogHeader;
import io.mobula.folders.proto.FileQuestion;
import io.mobula.release.ThisRelease;
import io.mobula.store.proto.BulkHeader;
import io.mobula.wire.proto.FrameProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the {@code .proto} files with {@code src/test/protocol/fields.txt}, which lists each field with the protocol
 * version that added it. {@code -Dtests.protocol.write=true} adds the fields of a new version to the list.
 */
class ProtocolFieldsTest {
    private static final Path LIST = Path.of("src/test/protocol/fields.txt");
    private static final String SINCE = " since ";

    /** Reports are never stored, and a cluster has one version, so their fields change freely. */
    private static final String REPORTS = "watch.proto";

    @Test
    void fieldsAreOnlyAddedAndOnlyWithANewProtocolVersion() throws IOException {
        var listed = new TreeMap<String, Integer>();
        for (String line : Files.readAllLines(LIST)) {
            int end = line.lastIndexOf(SINCE);
            listed.put(line.substring(0, end), Integer.parseInt(line.substring(end + SINCE.length())));
        }
        var now = new TreeSet<String>();
        files().values().stream()
                .filter(file -> !file.getName().equals(REPORTS))
                .forEach(file -> add(file.getMessageTypes(), file.getEnumTypes(), now));
        int newest = ThisRelease.newestProtocol();
        assertEquals("", String.join("\n", breaches(listed, now, newest)), "See docs/adr/0040-upgrades.md");

        if (Boolean.getBoolean("tests.protocol.write")) {
            now.forEach(field -> listed.putIfAbsent(field, newest));
            Files.write(
                    LIST,
                    now.stream().map(field -> field + SINCE + listed.get(field)).toList());
        }
        now.removeAll(listed.keySet());
        assertEquals(Set.of(), now, "List the new fields with -Dtests.protocol.write=true");
    }

    @Test
    void everyProtoFileIsCompared() throws IOException {
        var found = new TreeSet<String>();
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            for (Path folder : modules.map(module -> module.resolve("src/main/protobuf"))
                    .filter(Files::isDirectory)
                    .toList())
                try (Stream<Path> files = Files.list(folder)) {
                    files.forEach(file -> found.add(file.getFileName().toString()));
                }
        }
        assertEquals(found, files().keySet());
    }

    @Test
    void findsChangedFieldsAndAdditionsToAnOldVersion() {
        Map<String, Integer> listed = Map.of("A 1 id int64", 2);
        assertEquals(List.of(), breaches(listed, Set.of("A 1 id int64", "A 2 name string"), 3));
        assertTrue(breaches(listed, Set.of("A 1 id int64", "A 2 name string"), 2)
                .getFirst()
                .startsWith("A 2 name string is new"));
        assertTrue(breaches(listed, Set.of("A 1 id string"), 3).getFirst().startsWith("A 1 id int64 was changed"));
    }

    private static List<String> breaches(Map<String, Integer> listed, Set<String> now, int newestProtocol) {
        var found = new ArrayList<String>();
        for (String field : listed.keySet())
            if (!now.contains(field))
                found.add(
                        field + " was changed or removed, but earlier releases use it. Keep it, and add a new field.");
        if (listed.values().stream().anyMatch(since -> since >= newestProtocol))
            for (String field : now)
                if (!listed.containsKey(field))
                    found.add(
                            field
                                    + " is new, but earlier releases speak the same protocol version. Raise ThisRelease.newestProtocol.");
        return found;
    }

    private static Map<String, FileDescriptor> files() {
        var files = new TreeMap<String, FileDescriptor>();
        for (Descriptor root : List.of(
                HelloProto.getDescriptor(),
                FrameProto.getDescriptor(),
                BulkHeader.getDescriptor(),
                FileQuestion.getDescriptor(),
                EntryLogHeader.getDescriptor(),
                ControlEntryProto.getDescriptor(),
                ToNodeProto.getDescriptor())) addWithImports(root.getFile(), files);
        return files;
    }

    private static void addWithImports(FileDescriptor file, Map<String, FileDescriptor> files) {
        files.put(file.getName(), file);
        file.getDependencies().forEach(imported -> addWithImports(imported, files));
    }

    private static void add(List<Descriptor> messages, List<EnumDescriptor> enums, Set<String> fields) {
        for (EnumDescriptor type : enums)
            type.getValues()
                    .forEach(value ->
                            fields.add(name(type.getFullName()) + " " + value.getNumber() + " " + value.getName()));
        for (Descriptor message : messages) {
            message.getFields().forEach(field -> fields.add(describe(field)));
            add(message.getNestedTypes(), message.getEnumTypes(), fields);
        }
    }

    private static String describe(FieldDescriptor field) {
        String type = switch (field.getType()) {
            case MESSAGE -> name(field.getMessageType().getFullName());
            case ENUM -> name(field.getEnumType().getFullName());
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
        String kind = "";
        if (field.isRepeated()) kind = " repeated";
        else if (field.getRealContainingOneof() != null)
            kind = " in " + field.getRealContainingOneof().getName();
        else if (field.getContainingOneof() != null) kind = " optional";
        return "%s %d %s %s%s"
                .formatted(
                        name(field.getContainingType().getFullName()), field.getNumber(), field.getName(), type, kind);
    }

    private static String name(String full) {
        return full.replace("io.mobula.", "");
    }
}
