package io.mobula.data.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.data.csv.RangeSurvey.Position;
import io.mobula.data.csv.RangeSurvey.Result;
import io.mobula.data.file.FileOutput;
import io.mobula.data.text.Notes;
import io.mobula.data.text.Surveyor;
import io.mobula.data.text.TextFile;
import io.mobula.files.Location;
import java.util.ArrayDeque;
import java.util.List;

/** Joins the surveys of one file's ranges, takes off its footer, and notes what was skipped. */
final class FileSurvey {
    private FileSurvey() {}

    static Tally join(List<RangeSurvey> ranges, List<Result> results, Surveyor surveyor, Notes notes) {
        CsvOptions options = ranges.getFirst().options();
        Tally tally = results.getFirst().tally();
        TextFile file = tally.layout.file();
        var tail = new ArrayDeque<>(results.getFirst().tail());
        Position end = results.getFirst().end();
        for (int i = 1; i < ranges.size() && file.isSeekable(); i++) {
            Result next = results.get(i);
            long lines = 0;
            if (next.start() != null && next.start().offset() == end.offset())
                lines = end.line() - next.start().line();
            else
                next = new RangeSurvey(
                                ranges.get(i).range(), options, tally.layout.written(), surveyor.shardBytes(), end)
                        .run()
                        .value();
            for (CsvRow row : next.tail()) tail.add(row.movedBy(lines));
            // A range with rows in its tally has a full tail, so all earlier rows are added before those.
            while (tail.size() > RangeSurvey.tailRows(options)) tally.add(tail.remove());
            tally.addAll(next.tally(), lines);
            end = new Position(next.end().offset(), next.end().line() + lines);
        }
        file.input().verify();
        checkEncoding(tally, notes);
        if (tally.layout.names().isEmpty()) notes.add(file.toString(), "skipped, because it is empty");
        if (tally.layout.titleRows() > 0 && options.titleRows() == null)
            notes.add(
                    file.toString(),
                    "skipped " + rows(tally.layout.titleRows()) + " above the table (option titleRows)");
        if (tally.empty.rows > 0)
            notes.add(
                    file.place(tally.empty.firstLine),
                    "skipped " + rows(tally.empty.rows) + " without values (option keepEmptyRows)");
        if (options.footerRows() == null
                && !tail.isEmpty()
                && (isPart(file) || !Totals.skips(tail.getFirst(), tally, notes))) tally.add(tail.getFirst());
        return tally;
    }

    /** A part has no totals, even if its schema is missing. */
    private static boolean isPart(TextFile file) {
        return FileOutput.isPart(Location.of(file.input().name()).name());
    }

    static String rows(long count) {
        return count + (count == 1 ? " row" : " rows");
    }

    private static void checkEncoding(Tally tally, Notes notes) {
        TextFile file = tally.layout.file();
        boolean hasUtf8 = tally.utf8.rows > 0;
        boolean hasOther = tally.otherEncoding.rows > 0;
        if (file.encoding() == null && hasOther) {
            if (hasUtf8)
                throw file.error(
                        tally.otherEncoding.firstLine,
                        "this line is not UTF-8, but line " + tally.utf8.firstLine
                                + " is. Correct the file, or set the option encoding");
            notes.add(
                    file.place(tally.otherEncoding.firstLine),
                    "not UTF-8, so the file is read as Windows-1252 (option encoding)");
        } else if (hasUtf8 && !hasOther && !file.charsetOfBytes().orElse(UTF_8).equals(UTF_8)) {
            throw file.error(
                    tally.utf8.firstLine, "the file is UTF-8, but the option encoding says " + file.encoding());
        }
    }
}
