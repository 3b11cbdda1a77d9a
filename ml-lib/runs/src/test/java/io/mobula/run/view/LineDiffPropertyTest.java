package io.mobula.run.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A difference is judged by applying it, as {@code patch} would. */
class LineDiffPropertyTest {
    private static final Pattern HEADING = Pattern.compile("@@ -(\\d+),(\\d+) \\+(\\d+),(\\d+) @@");

    @Test
    void aDifferenceTurnsTheOldTextIntoTheNewOneWithNoMoreChangesThanWereMade() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            List<String> before = random.ints(random.nextInt(40), 0, 6)
                    .mapToObj(n -> "line " + n)
                    .toList();
            var after = new ArrayList<>(before);
            int edits = random.nextInt(6);
            for (int i = 0; i < edits; i++) {
                if (!after.isEmpty() && random.nextBoolean()) after.remove(random.nextInt(after.size()));
                else after.add(random.nextInt(after.size() + 1), "line " + random.nextInt(8));
            }
            List<String> difference = LineDiff.of(before, after);
            assertEquals(after, patch(before, difference), "seed " + seed);
            assertEquals(before.equals(after), difference.isEmpty(), "seed " + seed);
            assertTrue(
                    difference.stream().filter(line -> line.matches("[-+].*")).count() <= edits, "seed " + seed);
        }
    }

    @Test
    void textsThatAreTooLongToAlignStillGetARightDifference() {
        List<String> before =
                IntStream.range(0, 2_100).mapToObj(Integer::toString).toList();
        assertEquals(before.reversed(), patch(before, LineDiff.of(before, before.reversed())));
    }

    private static List<String> patch(List<String> before, List<String> difference) {
        var after = new ArrayList<String>();
        int read = 0;
        for (int next = 0; next < difference.size(); ) {
            Matcher heading = HEADING.matcher(difference.get(next++));
            assertTrue(heading.matches());
            while (read < linesBefore(heading, 1)) after.add(before.get(read++));
            assertEquals(linesBefore(heading, 3), after.size());
            for (; next < difference.size() && !difference.get(next).startsWith("@@"); next++) {
                String line = difference.get(next);
                if (!line.startsWith("+")) assertEquals(before.get(read++), line.substring(1));
                if (!line.startsWith("-")) after.add(line.substring(1));
            }
            assertEquals(linesBefore(heading, 1) + Integer.parseInt(heading.group(2)), read);
            assertEquals(linesBefore(heading, 3) + Integer.parseInt(heading.group(4)), after.size());
        }
        after.addAll(before.subList(read, before.size()));
        return after;
    }

    /** An empty range names the line before it. */
    private static int linesBefore(Matcher heading, int group) {
        return Integer.parseInt(heading.group(group))
                - (heading.group(group + 1).equals("0") ? 0 : 1);
    }
}
