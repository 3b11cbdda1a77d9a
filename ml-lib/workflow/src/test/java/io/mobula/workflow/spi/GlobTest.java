package io.mobula.workflow.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.files.FileSystem;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GlobTest {
    private static List<String> matching(Glob glob) {
        return Stream.of("a.csv", "b.csv", "ab.csv", "_a.csv", ".a.csv", "x/a.csv", "x/y/a.csv", "_x/a.csv")
                .filter(glob::matches)
                .toList();
    }

    @Test
    void aPathBeginsInTheFolderBeforeItsFirstWildcard() {
        assertEquals("/in/", Glob.of("/in/x?/*.csv").folder());
        assertEquals(2, Glob.of("/in/x?/*.csv").depth());
        assertEquals("/in", Glob.of("/in").folder());
        assertEquals(FileSystem.ANY_DEPTH, Glob.of("/in").depth());
    }

    @Test
    void aPathMatchesHiddenNamesOnlyIfItSpellsThem() {
        assertEquals(List.of("a.csv", "b.csv", "ab.csv"), matching(Glob.of("/in/*.csv")));
        assertEquals(List.of("a.csv", "b.csv"), matching(Glob.of("/in/?.csv")));
        assertEquals(List.of("_a.csv"), matching(Glob.of("/in/_*")));
        assertEquals(List.of("a.csv", "x/a.csv", "x/y/a.csv"), matching(Glob.of("/in/**/a.csv")));
        assertEquals(List.of("a.csv", "b.csv", "ab.csv", "x/a.csv", "x/y/a.csv"), matching(Glob.of("/in")));
    }

    @Test
    void aPatternHasRangesGroupsAndEscapes() {
        assertEquals(List.of("a.csv", "_a.csv", ".a.csv"), matching(Glob.pattern("*a.csv")));
        assertEquals(List.of("a.csv", "b.csv"), matching(Glob.pattern("[a-b].csv")));
        assertEquals(List.of("b.csv"), matching(Glob.pattern("[!a].csv")));
        assertEquals(List.of("b.csv", "x/a.csv", "x/y/a.csv"), matching(Glob.pattern("{b,x/**/a}.csv")));
        assertEquals(List.of(), matching(Glob.pattern("\\*.csv")));
        assertThrows(PatternSyntaxException.class, () -> Glob.pattern("[a"));
        assertThrows(PatternSyntaxException.class, () -> Glob.pattern("a\\"));
    }

    @Test
    void onlyAPatternFindsBothFormsOfAnAccent() {
        assertTrue(Glob.pattern("ü*").matches("u\u0308.csv"));
        assertFalse(Glob.of("ü*").matches("u\u0308.csv"));
    }

    @Test
    void bracketsAndBracesInAPathArePartOfAName() {
        assertTrue(Glob.of("/in/report[1]{a,b}*").matches("report[1]{a,b}.csv"));
        assertFalse(Glob.of("/in/report[1]{a,b}*").matches("report1a.csv"));
        assertTrue(Glob.pattern("report[1]{a,b}*").matches("report1a.csv"));
    }

    @Test
    void aCaretNegatesARangeAsInAShell() {
        assertFalse(Glob.pattern("[^_a]*.csv").matches("a.csv"));
        assertTrue(Glob.pattern("[^_a]*.csv").matches("b.csv"));
        assertTrue(Glob.pattern("[a^][^]").matches("^^"));
    }
}
