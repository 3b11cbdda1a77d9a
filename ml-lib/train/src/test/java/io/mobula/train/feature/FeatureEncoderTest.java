package io.mobula.train.feature;

import static java.lang.Float.NaN;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.train.feature.EncoderException.Code;
import io.mobula.train.feature.FeatureEncoder.Feature;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.CharBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class FeatureEncoderTest {
    record Flight(@Nullable Double distance, @Nullable String origin, int gate) {}

    private static final List<Flight> FLIGHTS = List.of(
            new Flight(100.0, "SFO", 10),
            new Flight(300.0, "LAX", 9),
            new Flight(null, "SFO", 10),
            new Flight(800.0, null, 2));

    /** Models hold the hash of this text, so it must not change. */
    private static final String STORED = """
            {"format":1,"columns":[
              {"column":"distance","encoding":"number","offset":100.0,"scale":700.0,"missing":"fill","fill":400.0},
              {"column":"origin","encoding":"one-hot","unknown":"missing","missing":"fill","fill":"SFO","categories":["LAX","SFO"]},
              {"column":"gate","encoding":"category","unknown":"refuse","missing":"refuse","categories":[2,9,10]}
            ]}
            """;

    private static Map<String, @Nullable Object> x(@Nullable Object value) {
        return Collections.singletonMap("x", value);
    }

    private static FeatureEncoder fit(Features features, @Nullable Object... values) {
        return FeatureEncoder.fit(
                Arrays.stream(values).map(FeatureEncoderTest::x).toList(), features);
    }

    private static void assertEncodes(FeatureEncoder encoder, @Nullable Object value, float... expected) {
        assertArrayEquals(expected, encoder.encode(x(value)));
    }

    private static void assertRefused(Code code, String text, Executable action) {
        var failure = assertThrows(EncoderException.class, action);
        assertEquals(code, failure.code());
        assertTrue(String.valueOf(failure.getMessage()).contains(text), failure.getMessage());
    }

    @Test
    void aSavedEncoderEncodesAMapAsItEncodedTheRecord(@TempDir Path folder) throws IOException {
        FeatureEncoder fitted = FeatureEncoder.fit(
                FLIGHTS,
                Features.numbers("distance").minMaxScaled().missingAsMean(),
                Features.oneHot("origin").missingAsMostFrequent().unknownAsMissing(),
                Features.categories("gate"));
        fitted.save(folder);
        assertEquals(STORED, Files.readString(folder.resolve("encoder.json")));

        FeatureEncoder loaded = FeatureEncoder.load(folder);
        assertEquals(fitted, loaded);
        assertEquals(
                List.of(
                        new Feature("distance", 0),
                        new Feature("origin=LAX", 0),
                        new Feature("origin=SFO", 0),
                        new Feature("gate", 3)),
                loaded.features());
        float[] expected = {2f / 7, 1, 0, 1};
        assertArrayEquals(expected, fitted.encode(FLIGHTS.get(1)));
        assertArrayEquals(expected, loaded.encode(Map.of("gate", 9.0, "origin", "LAX", "distance", 300, "other", "")));
        assertArrayEquals(new float[] {3f / 7, 0, 1, 2, 1, 0, 1, 0}, loaded.encodeAll(FLIGHTS.subList(2, 4)));
    }

    @Test
    void standardizesWithTheDeviationOfThePopulation() {
        Features.Numbers standard = Features.numbers("x").standardized();
        FeatureEncoder encoder = fit(standard.missingAs(1), 2, 4, 4, 4, null, 5, 5, 7, 9, Double.NaN);
        assertEncodes(encoder, new BigDecimal("9.0"), 2);
        assertEncodes(encoder, null, -2);
        assertEncodes(fit(standard, 0.1, 0.1, 0.1), 1.1, 1);
    }

    @Test
    void missingAndUnknownValuesAreRefusedUnlessARuleAllowsThem() {
        assertRefused(
                Code.ENCODER_VALUE_MISSING,
                "keepMissing()",
                () -> fit(Features.numbers("x")).encode(x(NaN)));
        assertEncodes(fit(Features.numbers("x").keepMissing()), null, NaN);

        FeatureEncoder keeping = fit(Features.categories("x").keepMissing(), "a", "b");
        assertEncodes(keeping, null, NaN);
        assertRefused(Code.ENCODER_UNKNOWN_CATEGORY, "\"x\" has the value \"A\"", () -> keeping.encode(x("A")));
        assertRefused(Code.ENCODER_COLUMN_MISSING, "which has [\"X\"]", () -> keeping.encode(Map.of("X", "a")));
        assertRefused(Code.ENCODER_COLUMN_MISSING, "\"origin\"", () -> keeping.encode(FLIGHTS.getFirst()));

        FeatureEncoder open = fit(Features.oneHot("x").unknownAsMissing(), "a", "b");
        assertEncodes(open, "c", 0, 0);
        assertRefused(Code.ENCODER_VALUE_MISSING, "\"x\"", () -> open.encode(x(null)));
    }

    @Test
    void valuesOfAnotherTypeAreNeitherConvertedNorTakenAsUnknown() {
        FeatureEncoder whole = fit(Features.categories("x").unknownAsMissing(), 7, 8L);
        assertEncodes(whole, (short) 8, 1);
        assertRefused(Code.ENCODER_BAD_VALUE, "another type", () -> whole.encode(x("7")));
        assertRefused(Code.ENCODER_BAD_VALUE, "7.5", () -> whole.encode(x(7.5)));
        FeatureEncoder numbers = fit(Features.numbers("x"));
        for (Object value : List.of("7", 1e300, Double.POSITIVE_INFINITY, List.of(1)))
            assertRefused(Code.ENCODER_BAD_VALUE, "\"x\"", () -> numbers.encode(x(value)));
    }

    @Test
    void idsAndTimesThatBecomeTheSameFloatAreRefusedForTraining() {
        Features.Numbers plain = Features.numbers("x");
        assertRefused(Code.ENCODER_BAD_VALUE, "16777216 and 16777217", () -> fit(plain, 1, 16_777_216, 16_777_217));
        assertRefused(Code.ENCODER_BAD_VALUE, "same float", () -> fit(plain, 1.7e9, null, 1.7e9 + 0.5));
        assertRefused(Code.ENCODER_BAD_VALUE, "same float", () -> fit(plain, Long.MIN_VALUE, Long.MIN_VALUE + 1));
        var rows = List.of(Map.of("x", 1_700_000_000L, "y", 0), Map.of("x", 1_700_000_030L, "y", 1));
        assertRefused(Code.ENCODER_BAD_VALUE, "same float", () -> EncodedBlock.of(rows, fit(plain), "y"));
        FeatureEncoder ofY = FeatureEncoder.fit(rows, Features.numbers("y"));
        assertRefused(Code.ENCODER_BAD_VALUE, "same float", () -> EncodedBlock.of(rows, ofY, "x"));

        FeatureEncoder scaled = FeatureEncoder.fit(rows, plain.standardized());
        assertArrayEquals(
                new float[] {-1, 1}, EncodedBlock.of(rows, scaled, "y").features());
        assertArrayEquals(new float[] {1.7e9f, 1.7e9f}, fit(plain).encodeAll(rows));
    }

    @Test
    void measurementsAreRoundedToAFloat() {
        Features plain = Features.numbers("x");
        assertEncodes(fit(plain, 0.1, 0.1 + 1e-12, 37.774929, 37.7749291), 0.1, 0.1f);
        assertEncodes(fit(plain, 950.0, 80_000_000.25, 80_000_001.5), 80_000_001.5, 8e7f);
        assertEncodes(fit(plain, 83_200_001, 83_200_001L, 67_700_003), 83_200_001, 8.32e7f);
    }

    @Test
    void wholeAmountsAreRoundedIfFewOfThemMeet() {
        var cents = new Object[50];
        for (int row = 0; row < cents.length; row++) cents[row] = row * 5_000_000L;
        cents[0] = 80_000_001L;
        assertEncodes(fit(Features.numbers("x"), cents), 80_000_001L, 8e7f);
    }

    @Test
    void datesAndEnumsMatchTheirTextInJson() {
        assertEncodes(fit(Features.categories("x"), LocalDate.of(2001, 2, 3), LocalDate.EPOCH), "2001-02-03", 1);
        assertEncodes(fit(Features.categories("x"), DayOfWeek.MONDAY, DayOfWeek.FRIDAY), "MONDAY", 1);
    }

    @Test
    void keepsTheMostFrequentCategoriesAndRefusesTooMany() {
        FeatureEncoder encoder = fit(Features.categories("x").mostFrequent(2), "d", "c", "b", "d", "e");
        assertEquals(List.of("b", "d"), encoder.categories("x"));
        assertEncodes(encoder, "c", NaN);
        Object[] ids = IntStream.rangeClosed(0, 10_000).boxed().toArray();
        assertRefused(Code.ENCODER_CANNOT_FIT, "mostFrequent", () -> fit(Features.oneHot("x"), ids));
        assertRefused(
                Code.ENCODER_CANNOT_FIT,
                "no values",
                () -> fit(Features.numbers("x").standardized(), NaN));
    }

    @Test
    void refusesADamagedFile() {
        for (String damaged : List.of(
                "",
                "null",
                STORED.substring(0, 200),
                STORED.replace("\"format\":1", "\"format\":2"),
                STORED.replace("700.0", "0"),
                STORED.replace("\"scale\"", "\"size\""),
                STORED.replace("\"scale\"", "\"clip\":1,\"scale\""),
                STORED.replace("one-hot", "hashed"),
                STORED.replace("[2,9,10]", "[2,2]"),
                STORED.replace("[2,9,10]", "[2,null]"),
                STORED.replace("[2,9,10]", "[]"),
                STORED.replace("\"fill\":\"SFO\"", "\"fill\":\"JFK\"")))
            assertRefused(Code.ENCODER_FILE_INVALID, "not a valid encoder", () -> FeatureEncoder.fromJson(damaged));
    }

    @Test
    void aLabelIsANumberThatIsPresentAndNoFeature() {
        FeatureEncoder gates = FeatureEncoder.fit(FLIGHTS, Features.numbers("gate"));
        assertRefused(Code.ENCODER_VALUE_MISSING, "Filter out", () -> EncodedBlock.of(FLIGHTS, gates, "distance"));
        assertRefused(Code.ENCODER_BAD_VALUE, "Number the classes", () -> EncodedBlock.of(FLIGHTS, gates, "origin"));
        assertThrows(IllegalArgumentException.class, () -> EncodedBlock.of(FLIGHTS, gates, "gate"));
    }

    @Test
    void equalValuesOfRelatedClassesAreOneCategory() {
        UUID id = new UUID(1, 2);
        assertEquals(
                List.of(3L),
                fit(Features.categories("x"), (byte) 3, 3L, 3.0, Optional.of(3), Optional.empty(), Double.NaN)
                        .categories("x"));
        assertEquals(
                List.of(id.toString(), "a"),
                fit(Features.categories("x"), 'a', "a", CharBuffer.wrap("a"), id, id.toString())
                        .categories("x"));
        assertEquals(
                List.of(false, true),
                fit(Features.categories("x"), true, false, true).categories("x"));
    }

    @Test
    void aValueThatCannotBeACategoryIsQuotedOnlyInPart() {
        assertRefused(
                Code.ENCODER_BAD_VALUE,
                "y…, which cannot be a category",
                () -> fit(Features.categories("x"), List.of("y".repeat(500))));
    }

    @Test
    void numbersWithoutScalingKeepTheirValuesAndOnlyGapsAreFilled() {
        FeatureEncoder mean = fit(Features.numbers("x").missingAsMean(), 1, Optional.of(5), Optional.empty());
        assertEncodes(mean, Optional.empty(), 3);
        assertEncodes(mean, 10, 10);
        assertEncodes(fit(Features.numbers("x").missingAs(-1)), null, -1);
        assertEquals(List.of(), mean.categories("x"));
    }

    @Test
    void aConstantColumnIsShiftedButNotDividedByZero() {
        assertEncodes(fit(Features.numbers("x").minMaxScaled(), 4, 4), 6, 2);
    }

    @Test
    void aColumnThatGivesNoFiniteScaleOrNoCategoryCannotBeFitted() {
        assertRefused(
                Code.ENCODER_CANNOT_FIT,
                "Remove the largest",
                () -> fit(Features.numbers("x").standardized(), -1e308, 1e308));
        assertRefused(Code.ENCODER_CANNOT_FIT, "no values", () -> fit(Features.categories("x"), NaN));
    }

    @Test
    void countsFromElsewhereSkipMissingValuesAndNeedAColumnOfCategories() {
        var fitter = new EncoderFitter(
                Features.numbers("n"), Features.categories("x").mostFrequent(1));
        fitter.count("x", Double.NaN, 9);
        fitter.count("x", 5, 2);
        fitter.count("x", 6, 3);
        assertThrows(IllegalArgumentException.class, () -> fitter.count("n", 1, 1));
        FeatureEncoder encoder = fitter.finish();
        assertEquals(List.of(6L), encoder.categories("x"));
        assertThrows(IllegalArgumentException.class, () -> encoder.categories("y"));
    }

    @Test
    void featuresThatAreAmbiguousOrImpossibleAreRefused() {
        List<Map.Entry<String, Executable>> wrong = List.of(
                Map.entry("at least one column", () -> FeatureEncoder.fit(FLIGHTS)),
                Map.entry(
                        "\"gate\" twice",
                        () -> FeatureEncoder.fit(FLIGHTS, Features.numbers("gate"), Features.oneHot("gate"))),
                Map.entry(
                        "the name \"x=a\"",
                        () -> FeatureEncoder.fit(List.of(x("a")), Features.oneHot("x"), Features.numbers("x=a"))),
                Map.entry("must be finite", () -> Features.numbers("x").missingAs(Double.NaN)),
                Map.entry("from 1 to 16777216", () -> Features.categories("x").mostFrequent(0)),
                Map.entry("from 1 to 16777216", () -> Features.categories("x").mostFrequent((1 << 24) + 1)));
        for (var each : wrong) {
            String message = String.valueOf(assertThrows(IllegalArgumentException.class, each.getValue())
                    .getMessage());
            assertTrue(message.contains(each.getKey()), message);
        }
    }

    @Test
    void encodersWithTheSameFeaturesButOtherScalesDiffer() {
        Features scaled = Features.numbers("x").minMaxScaled();
        assertEquals(fit(scaled, 0, 2), fit(scaled, 2, 1, 0));
        assertNotEquals(fit(scaled, 0, 2), fit(scaled, 0, 3));
    }
}
