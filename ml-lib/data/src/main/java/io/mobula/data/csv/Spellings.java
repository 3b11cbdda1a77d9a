package io.mobula.data.csv;

import io.mobula.data.TableException;
import io.mobula.data.csv.ColumnEvidence.Example;
import io.mobula.data.csv.ColumnEvidence.Trait;
import io.mobula.data.text.TextFiles;
import java.util.List;
import java.util.Optional;

/**
 * Decides how one file spells numbers and dates. A value such as 1.234 or 01/02/2024 is read as the other values of its
 * column show, or else as the other columns of its file do. Other files prove nothing: they may come from elsewhere.
 */
final class Spellings {
    private final Tally file;
    private final CsvOptions options;
    private final Optional<Trait> markOfFile;
    private final Optional<Trait> orderOfFile;

    Spellings(Tally file, CsvOptions options) {
        this.file = file;
        this.options = options;
        List<ColumnEvidence> typed = file.columns.stream()
                .filter(column -> !column.has(Trait.TEXT) && !column.has(Trait.CODE))
                .toList();
        markOfFile = agreed(typed, Trait.DECIMAL_POINT, Trait.DECIMAL_COMMA);
        orderOfFile = agreed(typed, Trait.DAY_FIRST, Trait.MONTH_FIRST);
    }

    /** The decimal mark of a column of numbers. Empty if its values have none. */
    Optional<Character> decimal(int index) {
        if (options.decimal() != null) return Optional.of(options.decimal());
        ColumnEvidence column = file.columns.get(index);
        Optional<Example> open = column.first(Trait.EITHER_WITH_COMMA).or(() -> column.first(Trait.EITHER_WITH_POINT));
        Optional<Trait> mark = earlier(column, Trait.DECIMAL_POINT, Trait.DECIMAL_COMMA);
        if (mark.isEmpty() && open.isPresent()) {
            boolean isStandard = file.layout.dialect().delimiter() == ','
                    && file.columns.size() > 1
                    && file.columns.stream()
                            .noneMatch(any -> any.has(Trait.EITHER_WITH_COMMA) || any.has(Trait.DECIMAL_COMMA));
            mark = markOfFile.or(() -> Optional.of(Trait.DECIMAL_POINT).filter(_ -> isStandard));
            if (mark.isEmpty())
                throw ambiguous(
                        index, open.get(), "a fraction or a number of thousands. Set the option decimal to '.' or ','");
        }
        return mark.map(trait -> trait == Trait.DECIMAL_POINT ? '.' : ',');
    }

    /** The value of the option dates for a column of dates. Empty if the order does not matter. */
    Optional<String> dates(int index) {
        if (options.dates() != null) return Optional.of(options.dates());
        ColumnEvidence column = file.columns.get(index);
        Optional<Example> open = column.first(Trait.EITHER_ORDER);
        Optional<Trait> order = earlier(column, Trait.DAY_FIRST, Trait.MONTH_FIRST);
        if (order.isEmpty() && open.isPresent()) {
            order = orderOfFile;
            if (order.isEmpty())
                throw ambiguous(
                        index,
                        open.get(),
                        "day and month in either order. Set the option dates to day-first or month-first");
        }
        return order.map(trait -> trait == Trait.DAY_FIRST ? CsvOptions.DAY_FIRST : CsvOptions.MONTH_FIRST);
    }

    private static Optional<Trait> agreed(List<ColumnEvidence> columns, Trait one, Trait other) {
        boolean hasOne = columns.stream().anyMatch(column -> column.has(one));
        boolean hasOther = columns.stream().anyMatch(column -> column.has(other));
        return hasOne == hasOther ? Optional.empty() : Optional.of(hasOne ? one : other);
    }

    /** If a column with a declared type has both, the values of the later one are bad. */
    private static Optional<Trait> earlier(ColumnEvidence column, Trait one, Trait other) {
        long oneLine = column.first(one).map(Example::line).orElse(Long.MAX_VALUE);
        long otherLine = column.first(other).map(Example::line).orElse(Long.MAX_VALUE);
        return oneLine == otherLine ? Optional.empty() : Optional.of(oneLine < otherLine ? one : other);
    }

    private TableException ambiguous(int index, Example example, String choice) {
        return file.layout
                .file()
                .error(
                        example.line(),
                        "in column " + TextFiles.quote(ColumnNames.of(file.layout, index)) + ", "
                                + TextFiles.quote(example.value()) + " can be " + choice);
    }
}
