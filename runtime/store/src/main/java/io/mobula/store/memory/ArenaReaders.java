package io.mobula.store.memory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Processes that may read the places that an arena has lent. The system tells whether they still map the arena. */
public record ArenaReaders(ArenaAddress arena, List<ProcessHandle> processes) {
    /** Empty unless this process can see that the other one maps the arena. It cannot from another namespace of process ids. */
    public static Optional<ArenaReaders> find(ArenaAddress arena, long pid) {
        return ProcessHandle.of(pid)
                .filter(reader -> isMappedBy(arena, reader).orElse(false))
                .map(reader -> new ArenaReaders(arena, List.of(reader)));
    }

    /** Adds the processes that have started the reader. A Python program keeps its arrays after its JVM has ended. */
    public ArenaReaders withAncestors() {
        var all = new ArrayList<>(processes);
        for (Optional<ProcessHandle> next = processes.getFirst().parent();
                next.isPresent();
                next = next.get().parent()) if (isMappedBy(arena, next.get()).isPresent()) all.add(next.get());
        return new ArenaReaders(arena, List.copyOf(all));
    }

    /** True also if the system does not tell. */
    public boolean mayStillMap() {
        return processes.stream()
                .anyMatch(process ->
                        process.isAlive() && isMappedBy(arena, process).orElse(true));
    }

    /** Empty if the mappings cannot be read, as for a process of another user. */
    private static Optional<Boolean> isMappedBy(ArenaAddress arena, ProcessHandle process) {
        try (Stream<String> lines =
                Files.lines(Path.of("/proc/" + process.pid() + "/maps"), StandardCharsets.ISO_8859_1)) {
            return Optional.of(lines.anyMatch(arena::isNamedBy));
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }
}
