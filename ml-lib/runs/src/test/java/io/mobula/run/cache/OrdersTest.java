package io.mobula.run.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** When the order of a set or a map belongs to the key of a cached result. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrdersTest {
    private Mobula mobula;
    private Values values;

    @BeforeAll
    void connect(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        values = new Values(RunStorage.of(mobula), getClass().getClassLoader());
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    private Optional<String> orderOf(Object argument) {
        var orders = new Orders();
        var _ = values.digest(argument, orders::note);
        return orders.digest(values);
    }

    private boolean showsOrderIfWalked(Object result) {
        return Orders.mayShowIn(values.save(result, "a result"), true, values);
    }

    private boolean showsOrderIfNotWalked(Object result) {
        return Orders.mayShowIn(values.save(result, "a result"), false, values);
    }

    private static Value missing(long sizeBytes) {
        return new Value(
                new SavedValue(new byte[] {1}, List.of(new SavedValue.File("0".repeat(64), sizeBytes))), false);
    }

    @Test
    void equalSetsDifferInTheirOrderIfTheyGiveTheirItemsInAnother() {
        var small = new HashSet<>(Set.of(17, 2));
        var roomy = new HashSet<Integer>(4096);
        roomy.addAll(small);
        assertNotEquals(orderOf(small), orderOf(roomy));
        assertEquals(orderOf(small), orderOf(new HashSet<>(small)));
    }

    @Test
    void aSortedCollectionOrASingleItemHasNoOrderByChance() {
        for (Object argument : List.of(
                new TreeSet<>(Set.of(1, 2)),
                new TreeMap<>(Map.of(1, 1, 2, 2)),
                new HashSet<>(Set.of(1)),
                new HashMap<>(Map.of(1, 1)))) assertEquals(Optional.empty(), orderOf(argument), argument.toString());
    }

    @Test
    void aStepThatWalksASetMayShowItsOrderInASequenceButNotInASortedCollection() {
        for (Object result : List.of("ab", List.of(1, 2), new int[] {1, 2}, Map.of(1, List.of(1, 2))))
            assertTrue(showsOrderIfWalked(result), result.toString());
        for (Object result : List.of(3, Set.of(1, 2), new TreeSet<>(Set.of(1, 2)), new TreeMap<>(Map.of(1, 2))))
            assertFalse(showsOrderIfWalked(result), result.toString());
    }

    @Test
    void aLinkedMapABufferAndARefCountAsSequences() {
        for (Object result : List.of(new LinkedHashMap<>(Map.of(1, 2)), ByteBuffer.allocate(2), mobula.put(1)))
            assertTrue(showsOrderIfWalked(result), result.toString());
    }

    @Test
    void anyStepMayShowAnOrderInATextThatLooksLikeAPrintedCollection() {
        for (Object result : List.of("[a, b]", "{a=1, b=2}", List.of("[a, b]", "later")))
            assertTrue(showsOrderIfNotWalked(result), result.toString());
        for (Object result : List.of("a, b", "[a]", List.of(1, 2)))
            assertFalse(showsOrderIfNotWalked(result), result.toString());
    }

    @Test
    void aResultThatCannotBeReadMayShowAnOrder() {
        assertTrue(Orders.mayShowIn(missing(ArgumentDigests.MAX_LOADED_BYTES), false, values));
    }

    @Test
    void aResultThatIsTooLargeToLoadIsJudgedByTheCodeOfItsStep() {
        Value huge = missing(ArgumentDigests.MAX_LOADED_BYTES + 1);
        assertTrue(Orders.mayShowIn(huge, true, values));
        assertFalse(Orders.mayShowIn(huge, false, values));
    }
}
