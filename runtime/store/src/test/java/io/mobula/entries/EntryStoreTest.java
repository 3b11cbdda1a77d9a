package io.mobula.entries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.code.Blob;
import io.mobula.core.message.DurableValue;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class EntryStoreTest {
    private final MemoryValues values = new MemoryValues();

    /** Makes random changes to the model, and returns them. */
    static Changes change(Map<String, String> model, Random random, int count, int valueBytes) {
        var changes = new Changes();
        for (int i = 0; i < count; i++) {
            String name = "abé".charAt(random.nextInt(3)) + Integer.toString(random.nextInt(40));
            if (random.nextInt(3) == 0) {
                model.remove(name);
                changes.remove(name.getBytes(UTF_8));
            } else {
                model.put(name, random.nextInt() + "x".repeat(random.nextInt(valueBytes)));
                changes.put(name.getBytes(UTF_8), model.get(name).getBytes(UTF_8));
            }
        }
        return changes;
    }

    static List<Map.Entry<String, String>> entries(EntryStore store, String prefix) {
        return store.withPrefix(prefix.getBytes(UTF_8))
                .map(entry -> Map.entry(new String(entry.name(), UTF_8), new String(entry.value(), UTF_8)))
                .toList();
    }

    /** Merges run late and in any order, disks are full, and claims expire. */
    @Test
    void aStoreAndEachOfItsImagesEqualATreeMap() {
        for (int seed = 0; seed < 20; seed++) {
            var random = new Random(seed);
            var merges = new ArrayList<Runnable>();
            var model = new TreeMap<String, String>();
            var store = new EntryStore(Image.empty(), values, merges::add);
            for (int step = 0; step < 150; step++) {
                store.apply(change(model, random, 10, 20));
                Supplier<Image> begun = store.beginImage(300);
                List<Map.Entry<String, String>> atImage = List.copyOf(new TreeMap<>(model).entrySet());
                store.apply(change(model, random, random.nextInt(3), 20));
                values.isFull = random.nextInt(10) == 0;
                try {
                    Image image = begun.get();
                    store.named(image.files());
                    values.deleteUnless(image.files()::contains);
                    var read = new Image(
                            image.files(), Changes.decode(image.recent().encode()));
                    assertEquals(atImage, entries(new EntryStore(read, values), ""), "seed " + seed);
                    values.isFull = false;
                    if (!merges.isEmpty() && random.nextInt(4) == 0)
                        merges.remove(random.nextInt(merges.size())).run();
                    if (random.nextInt(5) == 0) values.expireClaims();
                    values.deleteUnless(image.files()::contains);
                } catch (ObjectStoreFullException full) {
                    values.isFull = false;
                }
                assertEquals(List.copyOf(model.subMap("b", "c").entrySet()), entries(store, "b"), "seed " + seed);
            }
        }
    }

    @Test
    void filesAreFewAndEachByteIsRewrittenRarely() {
        var store = new EntryStore(Image.empty(), values, Runnable::run);
        for (int i = 0; i < 1_000; i++) {
            var changes = new Changes();
            changes.put("%04d".formatted(i).getBytes(UTF_8), new byte[1_000]);
            store.apply(changes);
            assertTrue(store.beginImage(0).get().files().size() <= 14);
        }
        assertTrue(values.savedBytes < 8_000_000, values.savedBytes + " bytes were written");
    }

    @Test
    void theStoredFormOfChangesStays() {
        var changes = new Changes();
        changes.put(new byte[] {7}, new byte[] {8, 9});
        changes.remove(new byte[] {6});
        assertArrayEquals(HexFormat.of().parseHex("0000000100000002070809" + "00000001ffffffff06"), changes.encode());
    }

    @Test
    void theStoredFormOfFilesStaysAndALaterOneIsRefused() {
        String file = "0000000100000001 61 62 0000000000000000 1122334455667788 0000000000000001 0000000";
        assertEquals(List.of(Map.entry("a", "b")), entries(storeOf(file + "1"), ""));
        assertThrows(IllegalStateException.class, () -> storeOf(file + "2"));
    }

    private EntryStore storeOf(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        DurableValue file = values.save(new Blob.InSegment(MemorySegment.ofArray(bytes)));
        return new EntryStore(new Image(List.of(file), new Changes()), values);
    }
}
