package io.mobula.workflow.file.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.workflow.spi.Glob;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Release {@code f9ca2fbd} matched the key {@code exclude} with the JDK's matcher. */
class ExclusionPropertyTest {
    private static final int PATTERNS = 4_000;
    private static final int PATHS_PER_PATTERN = 25;
    private static final List<String> LETTERS =
            List.of("a", "a", "b", "/", "/", ".", "_", ",", "-", "!", "^", "&", "[", "]", "{", "}", "\\");
    private static final List<String> WILDCARDS =
            List.of("*", "*", "**", "**/", "/**/", "?", "{a,b}", "{**/a,.}", "[a-b]", "[!a]", "[a^]", "[a-]", "\\*");

    private final SplittableRandom random = new SplittableRandom(103);

    @Test
    void aPatternExcludesWhatItDidInTheRelease() {
        int matches = 0;
        for (int i = 0; i < PATTERNS; i++) {
            List<String> parts = Stream.generate(() -> any(random.nextBoolean() ? LETTERS : WILDCARDS))
                    .limit(random.nextInt(1, 6))
                    .toList();
            String text = String.join("", parts);
            if (text.contains("[^")) continue; // it now negates the range, as in a shell
            PathMatcher released;
            try {
                released = FileSystems.getDefault().getPathMatcher("glob:" + text.replaceFirst("/$", ""));
            } catch (PatternSyntaxException refusedThen) {
                continue;
            }
            Glob glob = Manifest.exclusion(text);
            for (int j = 0; j < PATHS_PER_PATTERN; j++) {
                Path path = near(parts);
                assertEquals(released.matches(path), glob.matches(path.toString()), () -> text + " on " + path);
                if (released.matches(path)) matches++;
            }
        }
        double share = (double) matches / (PATTERNS * PATHS_PER_PATTERN);
        assertTrue(share > 0.1 && share < 0.9, () -> "The share of matches is " + share);
    }

    @Test
    void twoStarsAndASlashNeedAFolder() {
        assertTrue(Manifest.exclusion("**/draft.yaml").matches("a/b/draft.yaml"));
        assertFalse(Manifest.exclusion("**/draft.yaml").matches("draft.yaml"));
    }

    @Test
    void anInvalidPatternIsQuotedAsItWasWritten() {
        String message = assertThrows(IllegalArgumentException.class, () -> Manifest.exclusion("**/[a"))
                .getMessage();
        assertTrue(message.startsWith("'**/[a' is no valid pattern: ] is missing."), message);
    }

    private String any(List<String> texts) {
        return texts.get(random.nextInt(texts.size()));
    }

    /** A path that resembles the pattern, so that many match. */
    private Path near(List<String> parts) {
        var path = new StringBuilder();
        for (String part : parts)
            if (LETTERS.contains(part)) path.append(part);
            else for (int count = random.nextInt(3); count > 0; count--) path.append(any(LETTERS));
        return Path.of(path.toString());
    }
}
