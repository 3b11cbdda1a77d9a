package io.mobula.core.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.PlacementException;
import io.mobula.api.resource.Resources;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which nodes a selector matches, and its syntax errors. */
class SelectorTest {
    private static final Demand NODE = node("zone=a", "ssd=yes", "node=n1");

    private static Demand node(String... labels) {
        return new Demand(Stream.concat(
                        Stream.of(new Demand.Amount("cpu", Demand.UNIT)),
                        Arrays.stream(labels)
                                .sorted()
                                .map(label -> new Demand.Amount("label:" + label, Selector.PLENTY)))
                .toList());
    }

    private static boolean takes(String selector, Demand node) {
        return demand(selector).fitsIn(node);
    }

    private static Demand demand(String selector) {
        return new Demand(Selector.parse(selector).terms().stream()
                .map(Selector.Term::resource)
                .sorted()
                .map(resource -> new Demand.Amount(resource, 1))
                .toList());
    }

    @Test
    void allTermsHaveToHold() {
        for (String selector : List.of(
                "zone=a",
                "zone!=b",
                "disk!=b",
                "zone in (a,b)",
                " zone in ( b , a ) ",
                "ssd",
                "!gpu",
                "zone=a,ssd, !gpu,node in (n1)",
                "!in")) assertTrue(takes(selector, NODE), selector);
        for (String selector :
                List.of("zone=b", "zone!=a", "zone in (b,c)", "!ssd", "gpu", "zone=a,gpu", "ss", "in in (x)"))
            assertFalse(takes(selector, NODE), selector);
    }

    @Test
    void usingANodesResourcesKeepsItsLabels() {
        var left = new Demand(List.of(new Demand.Amount("label:zone=a", Selector.PLENTY - 5)));
        assertTrue(takes("zone in (a,b),!gpu", left));
        assertEquals(1_024, demand("zone!=b").timesIn(NODE));
    }

    @Test
    void preferencesNeverExcludeANode() {
        String resource = Selector.parse("zone=b").terms().getFirst().asPreference();
        var wish = new Demand(List.of(new Demand.Amount(resource, 1)));
        assertTrue(wish.fitsIn(NODE));
        assertEquals(0, Selector.preferencesMet(wish, NODE));
        assertEquals(1, Selector.preferencesMet(wish, node("zone=b")));
    }

    @Test
    void aSelectorIsShownAsItIsRead() {
        for (String text : List.of("zone=a", "zone!=a", "zone in (a,b)", "ssd", "!ssd")) {
            assertEquals(text, Selector.parse(text).toString());
            var asked = new Demand(
                    Stream.concat(Stream.of(new Demand.Amount("cpu", Demand.UNIT)), demand(text).amounts().stream())
                            .toList());
            assertEquals("1 cpu on a node with " + text, asked.toString());
        }
    }

    private static void wrong(String text, int position) {
        var syntax = assertThrows(SelectorSyntax.class, () -> Selector.parse(text));
        assertEquals(position, syntax.position(), text);
    }

    @Test
    void aSyntaxErrorHasItsPosition() {
        wrong("", 0);
        wrong("zone=", 5);
        wrong("zone=a b", 7);
        wrong("zone=a,", 7);
        wrong("zone in a", 8);
        wrong("zone in (a", 10);
        wrong("zone in ()", 9);
        wrong("zone!a", 5);
        wrong("!", 1);
        wrong("a==b", 2);
        wrong("zöne=a", 1);
        wrong("a".repeat(65), 0);
    }

    @Test
    void aDemandWithAnInvalidTermIsRefused() {
        assertThrows(
                IllegalArgumentException.class, () -> new Demand(List.of(new Demand.Amount("where:zone in (", 1))));
    }

    @Test
    void resourcesAcceptExactlyTheSelectorsThatCanBeParsed() {
        List<String> pieces = List.of("a", "in", "b-1", " ", " ", "=", "!", "(", ")", ",", " in (", "ü");
        var random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            String text = random.ints(random.nextInt(7), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            assertEquals(
                    accepts(() -> Selector.parse(text)),
                    accepts(() -> Resources.none().where(text)),
                    text);
        }
    }

    private static boolean accepts(Supplier<Object> reader) {
        try {
            return reader.get() != null;
        } catch (SelectorSyntax | PlacementException refused) {
            return false;
        }
    }
}
