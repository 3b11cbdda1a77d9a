package io.mobula.workflow.file.cli;

import io.mobula.api.spi.command.CommandProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Writes changes to the audit log when it is closed, with several subjects in each entry. Thread safety: any thread. */
final class AuditBatch implements BiConsumer<String, String>, AutoCloseable {
    /** The log cuts a longer subject. */
    private static final int MAX_SUBJECT_CHARS = 300;

    private final CommandProvider.Terminal terminal;
    private final Map<String, List<String>> byOperation = new LinkedHashMap<>();

    AuditBatch(CommandProvider.Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public synchronized void accept(String operation, String subject) {
        List<String> entries = byOperation.computeIfAbsent(operation, _ -> new ArrayList<>());
        boolean fits = !entries.isEmpty() && entries.getLast().length() + 1 + subject.length() <= MAX_SUBJECT_CHARS;
        entries.add(fits ? entries.removeLast() + " " + subject : subject);
    }

    @Override
    public synchronized void close() {
        byOperation.forEach(
                (operation, entries) -> entries.forEach(subjects -> terminal.recordChange(operation, subjects)));
    }
}
