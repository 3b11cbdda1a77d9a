package io.mobula.data.csv;

import io.mobula.data.TableException;
import io.mobula.data.text.TextFile;
import io.mobula.data.text.TextFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the sign that gives most of a file's first rows the same number of cells. */
final class Delimiters {
    private static final List<Character> CANDIDATES = List.of(',', ';', '\t', '|');
    private static final int SAMPLE_ROWS = 100;
    private static final int SAMPLE_BYTES = 1 << 20;

    /** Rows that a sample has even if they are long. */
    private static final int MIN_SAMPLE_ROWS = 3;

    private Delimiters() {}

    static char find(TextFile file, CsvOptions options) throws IOException {
        char best = ',';
        long bestScore = 0;
        String tie = null;
        for (char candidate : CANDIDATES) {
            List<CsvRow> rows = sample(file, new Dialect(candidate, options.quoteByte(), false), options);
            if (!rows.isEmpty()
                    && isHint(rows.getFirst())
                    && rows.getFirst().cells().size() == 2) return candidate;
            int titles = options.titleRows() == null ? 0 : Math.min(options.titleRows(), rows.size());
            long score = score(rows.subList(titles, rows.size()));
            if (score > bestScore) {
                best = candidate;
                bestScore = score;
                tie = null;
            } else if (score > 0 && score == bestScore) tie = Character.toString(candidate);
        }
        if (tie == null) return best;
        throw file.error("both " + TextFiles.quote(Character.toString(best)) + " and " + TextFiles.quote(tie)
                + " could separate its cells. Set the option delimiter");
    }

    /** Whether this is Excel's first line, such as {@code sep=;}. */
    private static boolean isHint(CsvRow row) {
        return row.filled().equals(List.of("sep="));
    }

    /** The first rows, as far as they can be read. The survey reports the error of a row that cannot. */
    static List<CsvRow> sample(TextFile file, Dialect dialect, CsvOptions options) throws IOException {
        int titles = options.titleRows() == null ? 0 : options.titleRows();
        var rows = new ArrayList<CsvRow>();
        try (var reader = new CsvReader(file, dialect, 0, 1)) {
            while (rows.size() < titles + SAMPLE_ROWS
                    && (reader.offset() < SAMPLE_BYTES || rows.size() < titles + MIN_SAMPLE_ROWS)) {
                if (rows.size() > titles) reader.limitRows(SAMPLE_BYTES);
                CsvRow row = reader.next();
                if (row == null) break;
                rows.add(row);
            }
        } catch (TableException unreadable) {
            if (unreadable.code() != TableException.Code.TABLE_BAD_FILE) throw unreadable;
        }
        return rows;
    }

    /** 0 if the sign occurs only here and there, as it may in the texts of a single column. */
    private static long score(List<CsvRow> sample) {
        List<CsvRow> rows = sample.stream().filter(row -> !row.isEmpty()).toList();
        List<CsvRow> table =
                rows.stream().dropWhile(row -> row.cells().size() < 2).toList();
        List<CsvRow> divided = table.stream()
                .filter(row -> row.cells().size() > 1 && row.flaw() == null)
                .toList();
        boolean hasTitles = table.size() < rows.size();
        if (divided.isEmpty() || 2 * divided.size() < table.size() || (hasTitles && divided.size() < 2)) return 0;
        return Collections.max(divided.stream()
                .collect(Collectors.groupingBy(row -> row.cells().size(), Collectors.counting()))
                .values());
    }
}
