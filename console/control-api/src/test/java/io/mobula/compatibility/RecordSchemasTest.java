package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.mobula.run.record.ProtoSchema;
import io.mobula.run.record.StoredRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Compares the schemas of all stored records with {@code docs/records.proto}. It lies in this module because this one
 * sees them all. {@code -Dtests.records.write=true} adds new fields to that file.
 */
class RecordSchemasTest {
    private static final Path FILE = Path.of("../../docs/records.proto");

    private static final List<String> HEAD = """
            // The records in the journal of runs (docs/adr/0097-records-with-schemas.md).
            // A record is the byte 3, its Kind as a varint, and then the message that the Kind names.
            // RecordSchemasTest writes this file from the Java records of the same names, which explain the fields.
            syntax = "proto2";

            package mobula.records;

            """.lines().toList();

    @Test
    void fieldsAreOnlyAdded() throws Exception {
        List<Class<?>> records = storedRecords();
        assertTrue(records.size() >= 50, "found only " + records);
        var schema = new ProtoSchema(records);
        assertNotNull(schema.descriptorOf(records.getFirst()));
        var now = new ArrayList<>(HEAD);
        now.addAll(schema.lines());

        assertEquals(
                List.of(),
                missing(Files.readAllLines(FILE), now),
                "Stored data has these fields. Keep their numbers, names and types, and add new ones");
        if (Boolean.getBoolean("tests.records.write")) Files.write(FILE, now);
        assertEquals(List.of(), missing(now, Files.readAllLines(FILE)), "List these with -Dtests.records.write=true");
    }

    @Test
    void findsAFieldThatWasChangedMovedOrRemoved() {
        List<String> listed = List.of("message A {", "  optional int64 id = 1;", "}");
        List<String> lost = List.of("message A { optional int64 id = 1;");
        assertEquals(
                List.of(),
                missing(listed, List.of("message A {", "  optional int64 id = 1;", "  optional bool b = 2;", "}")));
        assertEquals(lost, missing(listed, List.of("message A {", "  optional int64 id = 2;", "}")));
        assertEquals(lost, missing(listed, List.of("message A {", "  optional string id = 1;", "}")));
        assertEquals(
                lost, missing(listed, List.of("message A {", "}", "message B {", "  optional int64 id = 1;", "}")));
    }

    private static List<String> missing(List<String> wanted, List<String> present) {
        List<String> fields = fields(wanted);
        fields.removeAll(fields(present));
        return fields;
    }

    /** Each field and constant, after the first line of its message or enum. */
    private static List<String> fields(List<String> lines) {
        var fields = new ArrayList<String>();
        String owner = "";
        for (String line : lines) {
            if (line.startsWith("message ") || line.startsWith("enum ")) owner = line;
            else if (line.startsWith(" ") && line.contains(" = ")) fields.add(owner + " " + line.strip());
        }
        return fields;
    }

    private static List<Class<?>> storedRecords() {
        return new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .withImportOption(location -> !location.contains("-tests.jar"))
                        .importPackages(
                                "io.mobula.run",
                                "io.mobula.workflow",
                                "io.mobula.trigger",
                                "io.mobula.notification",
                                "io.mobula.tune",
                                "io.mobula.train",
                                "io.mobula.serve",
                                "io.mobula.python",
                                "io.mobula.controlapi")
                        .stream()
                        .filter(type -> type.isAnnotatedWith(StoredRecord.class))
                        .<Class<?>>map(JavaClass::reflect)
                        .toList();
    }
}
