package io.mobula.data;

import java.util.List;

/**
 * The findings of {@link Csv#inspect}.
 *
 * @param options the given options, together with the dialect and the types that were found
 * @param badRows the number of rows that {@link Csv#skipBadRows} leaves out
 * @param notes one sentence for each thing that was skipped or assumed, with its file and its option
 */
public record CsvReport(Csv options, Schema schema, long rows, long badRows, List<String> notes) {
    public CsvReport {
        notes = List.copyOf(notes);
    }
}
