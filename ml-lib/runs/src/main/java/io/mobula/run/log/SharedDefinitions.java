package io.mobula.run.log;

import io.mobula.run.record.RecordCodec;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads commands so that equal definitions are one object. A definition names all jars of its program, and thousands of
 * waiting runs may have the same one. Thread safety: any thread.
 */
final class SharedDefinitions {
    private static final int MAX_RECENT = 8;

    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Decoded(byte[] record, RunCommand.Define definition) {}

    /** The newest first. */
    private static volatile List<Decoded> recent = List.of();

    private SharedDefinitions() {}

    static RunCommand read(byte[] record) {
        List<Decoded> known = recent;
        for (Decoded one : known) if (Arrays.equals(one.record, record)) return one.definition;
        RunCommand command = RecordCodec.read(record, RunCommand.class);
        if (command instanceof RunCommand.Define definition)
            recent = Stream.concat(Stream.of(new Decoded(record.clone(), definition)), known.stream())
                    .limit(MAX_RECENT)
                    .toList();
        return command;
    }
}
