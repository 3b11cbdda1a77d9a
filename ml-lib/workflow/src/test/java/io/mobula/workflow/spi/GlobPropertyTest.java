package io.mobula.workflow.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GlobPropertyTest {
    private static final int GLOBS = 4_000;
    private static final int PATHS_PER_GLOB = 25;
    private static final List<String> LETTERS = List.of(
            "a", "a", "b", "/", "/", ".", "_", ",", "-", "!", "[", "]", "{", "}", "\\", "\n", "ü", "u\u0308", "😀");
    private static final List<String> WILDCARDS =
            List.of("*", "*", "**", "**/", "/**/", "?", "{a,b}", "{**/a,.}", "[a-b]", "[!a]", "\\*");

    private final SplittableRandom random = new SplittableRandom(99);

    private String any(List<String> texts) {
        return texts.get(random.nextInt(texts.size()));
    }

    private List<String> parts() {
        return Stream.generate(() -> any(random.nextBoolean() ? LETTERS : WILDCARDS))
                .limit(random.nextInt(1, 6))
                .toList();
    }

    /** A path that resembles the glob, so that many match. */
    private String near(List<String> parts) {
        var path = new StringBuilder();
        for (String part : parts)
            if (random.nextInt(8) < (LETTERS.contains(part) ? 7 : 2)) path.append(part);
            else for (int count = random.nextInt(3); count > 0; count--) path.append(any(LETTERS));
        return path.toString();
    }

    @Test
    void aPathOfATableOrACatalogMeansWhatItDidInTheRelease() {
        int matches = 0;
        for (int i = 0; i < GLOBS; i++) {
            List<String> parts = parts();
            String text = String.join("", parts);
            var released = ReleasedGlobs.OfTables.of(text);
            Glob glob = Glob.of(text);
            assertEquals(released.folder(), glob.folder(), text);
            assertEquals(released.depth(), glob.depth(), text);
            for (int j = 0; j < PATHS_PER_GLOB; j++) {
                String path = near(parts);
                assertEquals(released.matches(path), glob.matches(path), () -> text + " on " + path);
                if (glob.matches(path)) matches++;
            }
        }
        assertBothOccur(matches);
    }

    @Test
    void aPatternOfATriggerOrAFolderMeansWhatItDidInTheRelease() {
        int matches = 0;
        for (int i = 0; i < GLOBS; i++) {
            List<String> parts = parts();
            String text = String.join("", parts);
            ReleasedGlobs.OfTriggersAndFolders released;
            try {
                released = new ReleasedGlobs.OfTriggersAndFolders(text);
            } catch (PatternSyntaxException invalid) {
                var refusal = assertThrows(PatternSyntaxException.class, () -> Glob.pattern(text), text);
                assertEquals(invalid.getDescription(), refusal.getDescription(), text);
                continue;
            }
            Glob glob = Glob.pattern(text);
            for (int j = 0; j < PATHS_PER_GLOB; j++) {
                String path = near(parts);
                assertEquals(released.matches(path), glob.matches(path), () -> text + " on " + path);
                if (glob.matches(path)) matches++;
            }
        }
        assertBothOccur(matches);
    }

    private static void assertBothOccur(int matches) {
        double share = (double) matches / (GLOBS * PATHS_PER_GLOB);
        assertTrue(share > 0.1 && share < 0.9, () -> "The share of matches is " + share);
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
