package io.mobula.run.cli;

import io.mobula.api.spi.PrintableText;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;

/** Reads dates from the command line. */
public final class DateArguments {
    private DateArguments() {}

    public static LocalDate date(String option, String text) {
        try {
            if (text.length() == "2026-01-31".length()) return LocalDate.parse(text);
        } catch (DateTimeParseException invalid) {
            // It gets the same message as a text of another length.
        }
        throw new IllegalArgumentException(
                option + " needs a date that exists, such as 2026-01-31, and not '" + PrintableText.of(text) + "'");
    }
}
