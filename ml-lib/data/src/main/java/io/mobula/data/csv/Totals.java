package io.mobula.data.csv;

import io.mobula.data.csv.ColumnEvidence.Trait;
import io.mobula.data.text.Notes;
import io.mobula.data.text.TextFile;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes a last row of totals by its label and by its sums. A label alone may be data: Total is also a company. */
final class Totals {
    private static final Pattern LABEL = Pattern.compile(
            "(?iu)(grand )?(total[se]?|totaal|totalt|sum|summ[ae]|suma|somme|gesamt(summe|ergebnis)?|insgesamt|razem|итого|合计|合計)"
                    + "( g[eé]n[eé]ral| geral)? ?(:.*)?");
    private static final double RELATIVE_ERROR = 1e-9;

    /** With fewer rows, a value often equals the sum of those above it by chance. */
    private static final int MIN_ROWS_WITHOUT_LABEL = 3;

    private Totals() {}

    /** @param above all rows of the file but this one */
    static boolean skips(CsvRow last, Tally above, Notes notes) {
        List<String> filled = last.filled();
        if (filled.isEmpty()) return false;
        TextFile file = above.layout.file();
        int numbers = 0;
        int sums = 0;
        for (int i = 0; i < above.columns.size(); i++) {
            String cell = last.cell(i);
            ColumnEvidence column = above.columns.get(i);
            if (cell == null || !column.has(Trait.NUMBER)) continue;
            if (NumberSpelling.plain(cell, '.') != null || NumberSpelling.plain(cell, ',') != null) numbers++;
            if (isSum(cell, '.', column) || isSum(cell, ',', column)) sums++;
        }
        if (!LABEL.matcher(filled.getFirst().strip()).matches()) {
            if (sums > 0
                    && sums == numbers
                    && filled.size() <= sums + 1
                    && above.spans.rows() >= MIN_ROWS_WITHOUT_LABEL)
                notes.add(
                        file.place(last.line()),
                        "kept " + last.excerpt() + ", although it looks like totals (option footerRows)");
            return false;
        }
        boolean isNarrow =
                last.ended() && last.cells().size() < above.layout.names().size();
        if (!isNarrow && (sums == 0 || above.spans.rows() < 2))
            throw file.error(
                    last.line(),
                    "the last row " + last.excerpt() + " has the label of totals, but the rows above it do not prove"
                            + " that. Set the option footerRows to 1 to skip it, or to 0 to keep it");
        notes.add(file.place(last.line()), "skipped the totals " + last.excerpt() + " (option footerRows)");
        return true;
    }

    private static boolean isSum(String cell, char mark, ColumnEvidence column) {
        String plain = NumberSpelling.plain(cell, mark);
        if (plain == null) return false;
        var total = new BigDecimal(plain);
        double allowed = total.ulp().doubleValue() / 2 + Math.abs(total.doubleValue()) * RELATIVE_ERROR;
        return total.signum() != 0 && Math.abs(total.doubleValue() - column.sum(mark)) <= allowed;
    }
}
