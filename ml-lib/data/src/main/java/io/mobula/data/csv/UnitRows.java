package io.mobula.data.csv;

import io.mobula.data.text.TextFile;
import java.util.List;
import java.util.Objects;

/** Finds further rows of a header, such as units: only words, above a column that has only numbers or dates. */
final class UnitRows {
    private static final int MAX_ROWS = 3;

    private UnitRows() {}

    /** @param sample begins with the row of the names */
    static void refuse(TextFile file, List<CsvRow> sample, List<String> names, CsvOptions options) {
        List<CsvRow> rows =
                sample.stream().skip(1).filter(row -> !row.isEmpty()).toList();
        int count = (int) rows.stream().takeWhile(Headers::isAllText).count();
        if (count == 0
                || count > MAX_ROWS
                || rows.getFirst().cells().equals(sample.getFirst().cells())) return;
        for (int i = 0; i < names.size(); i++) {
            if (options.types().keySet().stream().anyMatch(names.get(i)::equalsIgnoreCase)) continue;
            List<String> below = values(rows.subList(count, rows.size()), i, options);
            if (values(rows.subList(0, 1), i, options).isEmpty()
                    || below.size() < count
                    || below.stream().anyMatch(Headers::isText)) continue;
            throw file.error(
                    rows.getFirst().line(),
                    "the row " + rows.getFirst().excerpt() + " has only words, above numbers or dates. If it belongs to"
                            + " the header, set the option headerRows to " + (sample.indexOf(rows.get(count - 1)) + 1)
                            + ". If it is data, set headerRows to 1");
        }
    }

    /** The cells of a column, without those that stand for a missing value or for a spreadsheet's error. */
    private static List<String> values(List<CsvRow> rows, int column, CsvOptions options) {
        List<String> nulls = Objects.requireNonNullElse(options.nulls(), List.of());
        return rows.stream()
                .map(row -> Objects.requireNonNullElse(row.cell(column), "").strip())
                .filter(cell -> !cell.matches("[-?.]*|#.+") && !nulls.contains(cell))
                .filter(cell -> !CellConverter.isNullWord(cell) && !NumberSpelling.isSpecial(cell))
                .toList();
    }
}
