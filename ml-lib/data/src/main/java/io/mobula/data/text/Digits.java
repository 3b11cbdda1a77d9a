package io.mobula.data.text;

import java.io.Serializable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/** Watches the numbers of a column, and chooses the type that keeps their digits. */
public final class Digits implements Serializable {
    public static final int MAX_DECIMAL_DIGITS = 38;

    private static final long serialVersionUID = 1L;
    private static final int EXACT_DOUBLE_DIGITS = 15;
    private static final int PRINTED_DOUBLE_DIGITS = 17;
    private static final int MONEY_SCALE = 4;

    private boolean fraction;
    private boolean floating;
    private boolean beyondLong;
    private boolean beyondDouble;
    private int wholeDigits;
    private int scale;

    /** @param plain a number as Java writes it, or a word such as NaN */
    public void add(String plain) {
        boolean isWord = !Character.isDigit(plain.charAt(plain.length() - 1));
        int exponent = Math.max(plain.indexOf('e'), plain.indexOf('E'));
        if (isWord || exponent >= 0) {
            fraction = true;
            floating = true;
            if (isWord) return;
            double number = Double.parseDouble(plain);
            beyondDouble |=
                    Double.isInfinite(number) || (number == 0 && Double.parseDouble(plain.substring(0, exponent)) != 0);
            return;
        }
        int point = plain.indexOf('.');
        int whole = (point < 0 ? plain.length() : point) - (plain.charAt(0) == '-' ? 1 : 0);
        int decimals = point < 0 ? 0 : plain.length() - point - 1;
        fraction |= point >= 0;
        wholeDigits = Math.max(wholeDigits, whole);
        scale = Math.max(scale, decimals);
        // Programs print doubles with up to 17 digits. Amounts of money and ids must keep their last digit.
        int safeDigits = decimals > MONEY_SCALE ? PRINTED_DOUBLE_DIGITS : EXACT_DOUBLE_DIGITS;
        if (whole + decimals <= safeDigits) return;
        var exact = new BigDecimal(plain);
        if (exact.precision() <= safeDigits) return;
        beyondLong |= point < 0 && exact.toBigInteger().bitLength() >= Long.SIZE;
        if (beyondDouble) return;
        double number = exact.doubleValue();
        var digits = new MathContext(exact.stripTrailingZeros().precision());
        beyondDouble = Double.isInfinite(number)
                || new BigDecimal(number).round(digits).compareTo(exact) != 0;
    }

    public void addAll(Digits other) {
        fraction |= other.fraction;
        floating |= other.floating;
        beyondLong |= other.beyondLong;
        beyondDouble |= other.beyondDouble;
        wholeDigits = Math.max(wholeDigits, other.wholeDigits);
        scale = Math.max(scale, other.scale);
    }

    public boolean hasFraction() {
        return fraction;
    }

    /** Whether neither {@code BIGINT} nor {@code DOUBLE} keeps the digits. */
    public boolean isLong() {
        return fraction ? beyondDouble : beyondLong;
    }

    /** Empty if no type of numbers keeps the digits. */
    public Optional<String> type() {
        if (!isLong()) return Optional.of(fraction ? "DOUBLE" : "BIGINT");
        return Optional.of("DECIMAL(" + MAX_DECIMAL_DIGITS + "," + scale + ")")
                .filter(_ -> !floating && wholeDigits + scale <= MAX_DECIMAL_DIGITS);
    }
}
