package io.mobula.data.csv;

import io.mobula.data.csv.DateSpelling.Moment;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.EnumMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** All that the cells of one column say about its type and its spelling. */
final class ColumnEvidence implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int MAX_EXAMPLE_CHARS = 80;
    private static final int EXACT_DOUBLE_DIGITS = 15;
    private static final int PRINTED_DOUBLE_DIGITS = 17;
    private static final int MONEY_SCALE = 4;
    private static final int PHONE_CHARS = 8;

    /** After this many texts, a column with more texts than other values is not examined further. */
    private static final int SURELY_TEXT = 1_000;

    enum Trait {
        TEXT,
        /** Digits that a number would not keep, such as 007 or +4930123456. */
        CODE,
        NULL_WORD,
        BOOLEAN,
        NUMBER,
        FRACTION,
        NAN_OR_INFINITY,
        EXPONENT,
        /** Groups of digits with plain spaces, as telephone numbers have them too. */
        SPACED,
        BEYOND_LONG,
        BEYOND_DOUBLE,
        DECIMAL_POINT,
        DECIMAL_COMMA,
        /** Such as 1.234. */
        EITHER_WITH_POINT,
        /** Such as 1,234. */
        EITHER_WITH_COMMA,
        DATE,
        TIME,
        NANOS,
        LOCAL,
        OFFSET,
        DAY_FIRST,
        MONTH_FIRST,
        EITHER_ORDER
    }

    record Example(long line, String value) implements Serializable {}

    private final EnumMap<Trait, Example> first = new EnumMap<>(Trait.class);
    private long texts;
    private long values;
    private int wholeDigits;
    private int scale;
    private double sumWithPoint;
    private double sumWithComma;

    boolean has(Trait trait) {
        return first.containsKey(trait);
    }

    Optional<Example> first(Trait trait) {
        return Optional.ofNullable(first.get(trait));
    }

    boolean isEmpty() {
        return first.isEmpty();
    }

    /** Whether most cells are numbers, dates or booleans. */
    boolean isMostlyTyped() {
        return values > texts;
    }

    int wholeDigits() {
        return wholeDigits;
    }

    int scale() {
        return scale;
    }

    double sum(char decimalMark) {
        return decimalMark == '.' ? sumWithPoint : sumWithComma;
    }

    /** @param lines the number of lines to add to those of the other's examples */
    void addAll(ColumnEvidence later, long lines) {
        later.first.forEach((trait, example) -> first.putIfAbsent(trait, new Example(example.line + lines, example.value)));
        texts += later.texts;
        values += later.values;
        wholeDigits = Math.max(wholeDigits, later.wholeDigits);
        scale = Math.max(scale, later.scale);
        sumWithPoint += later.sumWithPoint;
        sumWithComma += later.sumWithComma;
    }

    /** @param dates null unless the options say how dates are spelled */
    void add(String cell, long line, CsvOptions options, @Nullable DateSpelling dates) {
        if (texts > SURELY_TEXT && texts > values) return;
        if (options.nulls() != null && options.nulls().contains(cell)) return;
        String text = cell.strip();
        if (text.isEmpty()) return;
        if (options.nulls() == null && CellConverter.isNullWord(text)) note(Trait.NULL_WORD, line, text);
        else if (addNumber(text, line, options.decimal()) || addDate(text, line, dates) || addWord(text, line)) values++;
        else {
            note(Trait.TEXT, line, text);
            texts++;
        }
    }

    private void note(Trait trait, long line, String text) {
        if (!has(trait)) first.put(trait, new Example(line, text.substring(0, Math.min(text.length(), MAX_EXAMPLE_CHARS))));
    }

    private boolean addWord(String text, long line) {
        Trait trait = CellConverter.isBoolean(text) ? Trait.BOOLEAN : NumberSpelling.isSpecial(text) ? Trait.NAN_OR_INFINITY : null;
        if (trait != null) note(trait, line, text);
        return trait != null;
    }

    private boolean addNumber(String text, long line, @Nullable Character mark) {
        boolean hasMark = text.indexOf('.') >= 0 || text.indexOf(',') >= 0;
        String point = mark == null || mark == '.' || !hasMark ? NumberSpelling.plain(text, '.') : null;
        String comma = !hasMark ? point : mark == null || mark == ',' ? NumberSpelling.plain(text, ',') : null;
        String plain = point != null ? point : comma;
        if (plain == null) return false;
        double number = Double.parseDouble(plain);
        note(Trait.NUMBER, line, text);
        if (hasMark && point != null && comma != null) {
            note(text.indexOf('.') >= 0 ? Trait.EITHER_WITH_POINT : Trait.EITHER_WITH_COMMA, line, text);
            sumWithPoint += number;
            sumWithComma += Double.parseDouble(comma);
            wholeDigits = Math.max(wholeDigits, text.length() - 1);
            scale = Math.max(scale, 3);
            return true;
        }
        if (hasMark) note(point != null ? Trait.DECIMAL_POINT : Trait.DECIMAL_COMMA, line, text);
        if (text.indexOf(' ') >= 0) note(Trait.SPACED, line, text);
        sumWithPoint += number;
        sumWithComma += number;
        addDigits(text, plain, number, line);
        return true;
    }

    private void addDigits(String text, String plain, double number, long line) {
        int start = plain.charAt(0) == '-' ? 1 : 0;
        int end = NumberSpelling.digits(plain, start);
        int whole = end - start;
        boolean isWhole = end == plain.length();
        int fraction = isWhole || plain.charAt(end) != '.' ? 0 : NumberSpelling.digits(plain, end + 1) - end - 1;
        if ((whole > 1 && plain.charAt(start) == '0') || (isWhole && text.charAt(0) == '+' && text.length() > PHONE_CHARS))
            note(Trait.CODE, line, text);
        if (!isWhole) note(Trait.FRACTION, line, text);
        if (!isWhole && (fraction == 0 || end + 1 + fraction < plain.length())) {
            note(Trait.EXPONENT, line, text);
            if (Double.isInfinite(number) || (number == 0 && new BigDecimal(plain).signum() != 0)) note(Trait.CODE, line, text);
            return;
        }
        wholeDigits = Math.max(wholeDigits, whole);
        scale = Math.max(scale, fraction);
        if (whole + fraction <= EXACT_DOUBLE_DIGITS) return;
        // Programs print doubles with up to 17 digits. Amounts of money and ids must keep their last digit.
        if (fraction > MONEY_SCALE && whole + fraction <= PRINTED_DOUBLE_DIGITS) return;
        var exact = new BigDecimal(plain);
        if (isWhole && exact.toBigInteger().bitLength() >= Long.SIZE) note(Trait.BEYOND_LONG, line, text);
        if (has(Trait.BEYOND_DOUBLE) || (fraction > MONEY_SCALE && exact.precision() <= PRINTED_DOUBLE_DIGITS)) return;
        var digits = new MathContext(exact.stripTrailingZeros().precision());
        if (Double.isInfinite(number) || new BigDecimal(number).round(digits).compareTo(exact) != 0)
            note(Trait.BEYOND_DOUBLE, line, text);
    }

    private boolean addDate(String text, long line, @Nullable DateSpelling dates) {
        Moment moment = (dates == null ? DateSpelling.DAY_FIRST : dates).parse(text);
        // Only dates that begin with one or two digits have an order.
        if (dates == null && text.length() > 2 && NumberSpelling.digits(text, 0) <= 2) {
            Moment other = DateSpelling.MONTH_FIRST.parse(text);
            if (moment == null && other != null) note(Trait.MONTH_FIRST, line, text);
            if (moment != null && !moment.equals(other)) {
                boolean dotted = text.charAt(1) == '.' || text.charAt(2) == '.'; // no country writes month.day.year
                note(other == null || dotted ? Trait.DAY_FIRST : Trait.EITHER_ORDER, line, text);
            }
            if (moment == null) moment = other;
        }
        if (moment == null) return false;
        note(Trait.DATE, line, text);
        note(moment.offset() == null ? Trait.LOCAL : Trait.OFFSET, line, text);
        if (moment.time() != null) {
            note(Trait.TIME, line, text);
            if (CellConverter.hasNanos(moment.time())) note(Trait.NANOS, line, text);
        }
        return true;
    }
}
