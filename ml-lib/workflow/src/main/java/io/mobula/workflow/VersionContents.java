package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ObjectRef;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.StoredWorkflow;
import io.mobula.run.exec.LoadedDefinition;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.Metadata;
import io.mobula.run.log.Registration;
import io.mobula.run.log.ShortText;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.StoredRecord;
import io.mobula.run.view.LineDiff;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of a workflow by which its versions differ. The files are in the order of their paths, after the main file. */
record VersionContents(
        Fingerprint fingerprint,
        Map<String, byte[]> files,
        Map<String, byte[]> variables,
        Metadata metadata,
        ZoneId zone,
        Optional<String> program) {
    private static final int MAX_SHOWN_CHARS = 200;

    /** The files and the shared variables of a version as they are saved. */
    @StoredRecord(46)
    record SourceFiles(
            @Field(1) Map<String, byte[]> byPath, @Field(2) Map<String, byte[]> variables) {}

    static VersionContents of(Workflow<?, ?> workflow, RunStorage storage) {
        var files = new LinkedHashMap<String, byte[]>();
        Map<String, byte[]> variables = Map.of();
        ZoneId zone = workflow.parsed().map(LoadedDefinition.Parsed::zone).orElse(ZoneOffset.UTC);
        if (workflow.function() instanceof LoadedDefinition loaded) {
            loaded.files().forEach((path, bytes) -> files.put(shownPath(path), bytes));
            variables = loaded.variables();
            if (files.containsKey(loaded.main())) files.putFirst(loaded.main(), files.get(loaded.main()));
        }
        return new VersionContents(
                workflow.fingerprint(),
                files,
                variables,
                workflow.metadata(),
                zone,
                program(storage.program(), storage));
    }

    /** A part that is no file gets its name in brackets. */
    private static String shownPath(String path) {
        return path.startsWith("\0") ? "(" + path.substring(1) + ")" : path;
    }

    static VersionContents load(StoredWorkflow stored, Values values) {
        Registration registration = stored.registration();
        SourceFiles saved = values.load(stored.files()) instanceof byte[] record
                ? RecordCodec.read(record, SourceFiles.class)
                : new SourceFiles(Map.of(), Map.of());
        return new VersionContents(
                Fingerprint.of(StoredFingerprint.load(stored.fingerprint(), values)),
                saved.byPath(),
                saved.variables(),
                registration.metadata(),
                registration.zone(),
                program(registration.program(), values.storage()));
    }

    /** The name of an embedded program changes with each start, so it says nothing about the code. */
    private static Optional<String> program(String name, RunStorage storage) {
        return storage.isEmbedded() ? Optional.empty() : Optional.of(name);
    }

    Value saveFiles(Values values) {
        if (files.isEmpty()) return Value.NOTHING;
        return values.save(RecordCodec.bytes(new SourceFiles(files, variables)), "the files of a workflow");
    }

    /** Identifies these contents of the workflow in every process. */
    String hash(Workflow<?, ?> workflow, Values values) {
        var all = new HashInput()
                .text(fingerprint.hash())
                .map(files, HashInput::bytes)
                .optional(program, HashInput::text);
        metadata.addTo(all);
        // The fingerprint knows some captured objects only by their classes.
        if (files.isEmpty())
            all.text(values.digest(workflow, VersionContents::asHashed).sha256());
        return all.sha256();
    }

    private static Object asHashed(Object part) {
        if (part instanceof ObjectRef<?> ref) return Collections.singletonList(ref.get());
        return part instanceof LoadedDefinition captured ? captured.asHashed() : part;
    }

    /** At least one line, for contents with another hash. */
    List<String> changesFrom(VersionContents earlier) {
        var changes = new ArrayList<>(fingerprint.changesFrom(earlier.fingerprint));
        if (!zone.normalized().equals(earlier.zone.normalized()))
            changes.add("~ the zone of dates: " + zone.getId().replaceFirst("^Z$", "UTC"));
        Map<String, byte[]> before = earlier.variables;
        Map<String, byte[]> after = variables;
        changedKeys(before, after)
                .forEach(name -> changes.add(
                        "~ vars.%s: %s -> %s".formatted(name, shown(before.get(name)), shown(after.get(name)))));
        changes.addAll(metadata.changesFrom(earlier.metadata));
        if (changes.isEmpty()) changedFiles(earlier).forEach(path -> changes.add("~ the text of " + path));
        if (!program.equals(earlier.program)) changes.add("~ the program: other jars, or an upgrade of Mobula");
        return changes.isEmpty() ? List.of("~ a captured value") : changes;
    }

    private static String shown(byte @Nullable [] value) {
        return value == null ? "not used" : ShortText.of(new String(value, UTF_8), MAX_SHOWN_CHARS);
    }

    List<WorkflowVersions.FileChange> fileChangesFrom(VersionContents earlier) {
        return changedFiles(earlier)
                .map(path -> {
                    Optional<List<String>> before =
                            earlier.text(path).map(text -> text.lines().toList());
                    Optional<List<String>> after =
                            text(path).map(text -> text.lines().toList());
                    return new WorkflowVersions.FileChange(
                            path,
                            before.isPresent() && after.isPresent()
                                    ? LineDiff.of(before.get(), after.get())
                                    : List.of());
                })
                .toList();
    }

    private Stream<String> changedFiles(VersionContents earlier) {
        return changedKeys(earlier.files, files);
    }

    private static Stream<String> changedKeys(Map<String, byte[]> before, Map<String, byte[]> after) {
        return Stream.concat(after.keySet().stream(), before.keySet().stream())
                .distinct()
                .filter(key -> !Arrays.equals(after.get(key), before.get(key)));
    }

    /** Empty unless the file is in UTF-8. A missing file has a text without characters. */
    Optional<String> text(String path) {
        try {
            return Optional.of(UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(files.getOrDefault(path, new byte[0])))
                    .toString());
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        }
    }
}
