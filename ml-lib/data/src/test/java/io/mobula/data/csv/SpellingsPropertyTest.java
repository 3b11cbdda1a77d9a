package io.mobula.data.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.mobula.data.csv.DateSpelling.Moment;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scanners of numbers and dates read what the formatters of the JDK write. */
class SpellingsPropertyTest {

    private static final int VALUES = 300;

    private final SplittableRandom random = new SplittableRandom(48);

    @ParameterizedTest
    @ValueSource(strings = {"en-US", "de-DE", "de-CH", "fr-FR", "sv-SE", "pl-PL"})
    void aNumberOfAnyCountryKeepsItsDigits(String country) {
        var symbols = DecimalFormatSymbols.getInstance(Locale.forLanguageTag(country));
        var format = new DecimalFormat("#,##0", symbols);
        for (int i = 0; i < VALUES; i++) {
            var number = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(6));
            format.setMaximumFractionDigits(number.scale());
            format.setMinimumFractionDigits(number.scale());
            String text = format.format(number);

            assertEquals(number.toPlainString(), NumberSpelling.plain(text, symbols.getDecimalSeparator()), text);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                ".",
                "1.",
                "1.2.3",
                "1,23",
                "1,2345",
                "1234,567",
                "0,123",
                ",123",
                "1,234 567",
                "1.234,5",
                "1e",
                "1e+",
                "1e1000",
                "e5",
                "--1",
                "1-",
                "0x10",
                "1d",
                "5%",
                "١٢"
            })
    void aTextThatOnlyLooksLikeANumberIsNone(String text) {
        assertNull(NumberSpelling.plain(text, '.'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            day-first   | uuuu-MM-dd
            day-first   | uuuu-MM-dd HH:mm:ss
            month-first | uuuu/M/d H:mm
            day-first   | uuuu.MM.dd
            day-first   | uuuu-MMM-dd
            day-first   | uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX
            day-first   | uuuu-MM-dd HH:mm:ss,SSS xx
            day-first   | d.M.uuuu, HH:mm:ss
            day-first   | dd-MM-uuuu h:mma
            month-first | M/d/uuuu h:mm:ss a
            month-first | dd-MMM-uuuu
            month-first | d MMMM uuuu HH:mm:ss.S
            day-first   | MMMM d, uuuu
            day-first   | MMM d uuuu hh:mm a
            """)
    void aDateIsReadAsTheFormatterThatWroteItReadsIt(String order, String pattern) {
        var format = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
        var spelling = new DateSpelling(order);
        for (int i = 0; i < VALUES; i++) {
            LocalDateTime time = LocalDateTime.of(1, 1, 1, 0, 0)
                    .plusDays(random.nextInt(3_652_000))
                    .plusNanos(random.nextLong(86_400_000_000_000L));
            String text =
                    format.format(OffsetDateTime.of(time, ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 56))));
            TemporalAccessor fields = format.parse(text);

            assertEquals(
                    new Moment(
                            time.toLocalDate(),
                            fields.query(TemporalQueries.localTime()),
                            fields.query(TemporalQueries.offset())),
                    spelling.parse(text),
                    text);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1900-02-29",
                "2024-04-31",
                "2024-13-01",
                "2024-00-10",
                "2024-01-00",
                "0000-01-01",
                "2024-01/31",
                "20240131",
                "31/01/24",
                "31 01 2024",
                "2024-01-311",
                "Marble 3, 2024",
                "January 2024",
                "31 Foo 2024",
                "2024-01-31x",
                "2024-01-31Z",
                "2024-01-31 12",
                "2024-01-31 12:60",
                "2024-01-31 12:00:60",
                "2024-01-31 12:00:00.",
                "2024-01-31 12:00:00.0123456789",
                "2024-01-31 13:00 PM",
                "2024-01-31 0:30 AM",
                "2024-01-31 12:00 CET",
                "2024-01-31 12:00 UTC+2",
                "2024-01-31 12:00+25:00"
            })
    void aTextThatOnlyLooksLikeADateIsNone(String text) {
        assertNull(DateSpelling.DAY_FIRST.parse(text));
        assertNull(DateSpelling.MONTH_FIRST.parse(text));
    }
}
