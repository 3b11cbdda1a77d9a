package io.mobula.bench;

import java.util.Locale;

/** The unit of a result, and whether higher or lower values are better. */
enum Unit {
    PER_SECOND("%s /s", Better.MORE),
    MEGABYTES_PER_SECOND("%s MB/s", Better.MORE),
    GIGABYTES_PER_SECOND("%s GB/s", Better.MORE),
    TIMES("%s times", Better.MORE),
    COUNT("%s", Better.LESS),
    SECONDS("%s s", Better.LESS),
    MILLISECONDS("%s ms", Better.LESS),
    MEBIBYTES("%s MiB", Better.LESS),
    PERCENT("%s %%", Better.MORE);

    private enum Better {
        MORE,
        LESS
    }

    private static final double NO_DECIMALS_FROM = 100;

    private final String format;
    private final Better better;

    Unit(String format, Better better) {
        this.format = format;
        this.better = better;
    }

    /** Formats a value with about three digits, or as a whole number if it is large: {@code 21,345 /s}, {@code 0.83 s}. */
    String text(double value) {
        return format.formatted(number(value));
    }

    String number(double value) {
        String digits = value >= NO_DECIMALS_FROM ? "%,.0f" : value >= NO_DECIMALS_FROM / 10 ? "%.1f" : "%.2f";
        return String.format(Locale.ROOT, digits, value);
    }

    /** How many times better one value is than the other; below 1 it is worse. */
    double advantage(double value, double other) {
        return better == Better.MORE ? value / other : other / value;
    }
}
