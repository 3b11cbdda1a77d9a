package io.mobula.data.csv;

import io.mobula.data.text.TextFiles;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One row of a file, as text.
 *
 * @param offset the place of its first byte
 * @param end the place of the next row
 * @param cells null for an empty cell, and an empty text for {@code ""}
 * @param quoted whether all cells are in quotes
 * @param ended whether a line end follows it
 * @param flaw what is wrong with its quotes
 */
record CsvRow(
        long offset,
        long end,
        long line,
        List<@Nullable String> cells,
        boolean quoted,
        boolean ended,
        @Nullable String flaw)
        implements Serializable {
    @Nullable
    String cell(int index) {
        return index < cells.size() ? cells.get(index) : null;
    }

    boolean isEmpty() {
        for (String cell : cells) if (cell != null) return false;
        return true;
    }

    List<String> filled() {
        return cells.stream()
                .map(cell -> Objects.requireNonNullElse(cell, ""))
                .filter(cell -> !cell.isBlank())
                .toList();
    }

    CsvRow movedBy(long lines) {
        return new CsvRow(offset, end, line + lines, cells, quoted, ended, flaw);
    }

    /** The start of the row, for messages. */
    String excerpt() {
        return TextFiles.quote(cells.stream()
                .limit(TextFiles.MAX_QUOTED_CHARS)
                .map(cell -> cell == null ? "" : cell.substring(0, Math.min(cell.length(), TextFiles.MAX_QUOTED_CHARS)))
                .collect(Collectors.joining(" | ")));
    }
}
