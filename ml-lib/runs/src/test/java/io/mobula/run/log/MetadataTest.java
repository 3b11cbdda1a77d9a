package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class MetadataTest {
    private static final Metadata LABELLED =
            Metadata.NONE.withLabel("tier", "1").withLabel("team", "a=b");

    @ParameterizedTest
    @CsvSource({
        "team,true",
        "owner,false",
        "team=a=b,true",
        "team=a,false",
        "tier=,false",
        "team tier=1,true",
        "team tier=2,false",
        "Team,false"
    })
    void aSelectorNeedsAllItsTerms(String terms, boolean matches) {
        assertEquals(matches, Metadata.selector(List.of(terms.split(" ", -1))).test(LABELLED));
    }

    static Stream<Arguments> limits() {
        return Stream.of(
                limit("description", 4_000, n -> Metadata.NONE.withDescription("x".repeat(n))),
                limit("key of a label", 63, n -> Metadata.NONE.withLabel("k".repeat(n), "v")),
                limit("value of label", 200, n -> Metadata.NONE.withLabel("k", "v".repeat(n))),
                limit("An owner", 200, n -> Metadata.NONE.withOwners(List.of("o".repeat(n)))),
                limit("owners", 32, n -> Metadata.NONE.withOwners(Collections.nCopies(n, "o"))),
                limit("labels", 32, n -> {
                    Metadata all = Metadata.NONE;
                    for (int i = 0; i < n; i++) all = all.withLabel("k" + i, "v");
                    return all;
                }));
    }

    private static Arguments limit(String subject, int max, Function<Integer, Metadata> ofSize) {
        return Arguments.of(subject, max, ofSize);
    }

    @ParameterizedTest
    @MethodSource("limits")
    void aTextAtItsLimitIsKeptAndALongerOneIsRefused(String subject, int max, Function<Integer, Metadata> ofSize) {
        assertEquals(1, ofSize.apply(max).changesFrom(ofSize.apply(max - 1)).size());
        String message = assertThrows(IllegalArgumentException.class, () -> ofSize.apply(max + 1))
                .getMessage();
        assertTrue(message.contains(subject), message);
    }

    @Test
    void blankTextsAndSeveralLinesAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> LABELLED.withDescription(" "));
        assertThrows(IllegalArgumentException.class, () -> LABELLED.withLabel("team", " "));
        assertThrows(IllegalArgumentException.class, () -> LABELLED.withOwners(List.of("a\nb")));
        assertThrows(IllegalArgumentException.class, () -> Metadata.selector(List.of("=1")));
    }
}
