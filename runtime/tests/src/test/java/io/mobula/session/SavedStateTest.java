package io.mobula.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Fn;
import io.mobula.api.KeyHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import io.mobula.api.error.MobulaException;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The state that one program saves for a key, as the next program finds it. */
class SavedStateTest {
    static class Shop implements Restorable<Map<String, Object>> {
        final Map<String, List<Object>> lists = ActorContext.current().savedMap("lists");
        Map<String, Object> state = new HashMap<>(256);

        @Override
        public Map<String, Object> snapshot() {
            return state;
        }

        /** The smaller table gives the keys "a" and "p" another order. */
        @Override
        public void restore(Map<String, Object> saved) {
            state = new HashMap<>(saved);
        }
    }

    static final class MigratingShop extends Shop {
        @Override
        public void restore(Map<String, Object> saved) {
            Object old = saved.remove("old");
            if (old != null)
                lists.computeIfAbsent("new", _ -> new ArrayList<>()).add(old);
            state = saved;
        }
    }

    static final class ShopOfLongs extends Shop {
        final Map<String, List<Long>> longs = ActorContext.current().savedMap("lists");

        ShopOfLongs add() {
            longs.get("a").add(2L);
            return this;
        }
    }

    @TempDir
    private Path dir;

    private void program(Fn<String, Shop> factory, Consumer<KeyHandle<Shop>> calls) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(dir))) {
            calls.accept(mobula.byKey(Shop.class, "shops").define(factory).of("ada"));
        }
    }

    private void program(Consumer<KeyHandle<Shop>> calls) {
        program(_ -> new Shop(), calls);
    }

    private void programWith(ClassLoader classes, Consumer<KeyHandle<Shop>> calls) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes);
        try {
            program(calls);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private URLClassLoader orderWith(String components) throws IOException {
        Path folder = Files.createTempDirectory(dir, "classes");
        Path source = Files.writeString(folder.resolve("Order.java"), "public record Order(" + components + ") {}");
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", folder.toString(), source.toString()));
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    private static void assertState(String expected, KeyHandle<Shop> key) {
        assertEquals(expected, key.call(shop -> shop.state + " " + shop.lists).get());
    }

    private static void assertRefused(String why, ObjectRef<?> call) {
        String message = assertThrows(MobulaException.class, call::get).getMessage();
        assertTrue(message.contains(why), message);
    }

    @Test
    void anEarlierVersionDropsNewerFieldsOnlyFromWhatItChanges() throws Exception {
        try (var earlier = orderWith("int n");
                var newer = orderWith("int n, int tip")) {
            Object order = newer.loadClass("Order").getConstructors()[0].newInstance(1, 2);
            programWith(
                    newer,
                    key -> key.run(shop -> {
                                shop.state.putAll(Map.of("a", order, "p", 0));
                                shop.lists.put("changed", new ArrayList<>(List.of(order)));
                                shop.lists.put("read", new ArrayList<>(List.of(order)));
                            })
                            .get());
            programWith(earlier, key -> {
                assertState("{p=0, a=Order[n=1]} {changed=[Order[n=1]], read=[Order[n=1]]}", key);
                assertTrue(key.call(shop -> shop.lists.get("changed").add(3)).get());
            });
            programWith(
                    newer,
                    key -> assertState(
                            "{p=0, a=Order[n=1, tip=2]} {changed=[Order[n=1, tip=0], 3], read=[Order[n=1, tip=2]]}",
                            key));
        }
    }

    @Test
    void aKeyKeepsItsObjectAfterAnExceptionThatHasChangedNothing() {
        program(key -> {
            key.run(shop -> shop.lists.put("a", new ArrayList<>()));
            int before = key.call(System::identityHashCode).get();
            assertRefused("out of bounds", key.run(shop -> shop.lists.get("a").remove(0)));
            assertEquals(before, key.call(System::identityHashCode).get());
        });
    }

    @Test
    void aChangeThatRestoreMakesIsSaved() {
        program(key -> key.run(shop -> shop.state.put("old", "tea")).get());
        program(_ -> new MigratingShop(), key -> assertState("{} {new=[tea]}", key));
        program(key -> assertState("{} {new=[tea]}", key));
    }

    /** Keeps values outside of its snapshot. */
    static final class KeepingShop extends Shop {
        final Map<String, List<Object>> wrapped = Collections.unmodifiableMap(lists);
        final Map<String, Optional<List<Object>>> open = new HashMap<>();
        final List<StringBuilder> parts = new ArrayList<>();
        Runnable later = () -> {};
        int[][] ballast = {};

        void order() {
            for (String name : List.of("whole", "part", "captured", "dropped")) lists.put(name, new ArrayList<>());
            open.put("whole", Optional.of(lists.get("whole")));
            parts.add(new StringBuilder());
            lists.get("part").add(parts.getFirst());
            List<Object> captured = lists.get("captured");
            later = () -> captured.add(3);
            dropped = new WeakReference<>(lists.get("dropped"));
        }

        void pay() {
            open.remove("whole").orElseThrow().add(1);
            parts.removeFirst().append(2);
            later.run();
        }
    }

    private static volatile WeakReference<Object> dropped = new WeakReference<>(null);

    @ParameterizedTest
    @ValueSource(ints = {0, 5_000})
    void aLaterCallChangesTheValuesThatTheActorHasKept(int otherObjects) {
        program(_ -> new KeepingShop(), key -> {
            key.run(shop -> {
                ((KeepingShop) shop).ballast = new int[otherObjects][1];
                shop.lists.put("first", new ArrayList<>());
            });
            key.run(shop -> ((KeepingShop) shop).order());
            for (int i = 0; i < 10; i++) key.run(_ -> {});
            key.run(shop -> ((KeepingShop) shop).pay());
            assertTrue(
                    key.call(shop -> !dropped.refersTo(shop.lists.get("dropped")))
                            .get(),
                    "others leave the heap");
        });
        program(key -> assertState("{} {captured=[3], dropped=[], first=[], part=[2], whole=[1]}", key));
    }

    @Test
    void aValueWithOtherItemsIsRefusedAndKept() {
        String why = "field longs does not fit the type java.util.List<java.lang.Long>";
        program(key -> key.run(shop -> shop.lists.put("a", new ArrayList<>(List.of(1))))
                .get());
        program(_ -> new ShopOfLongs(), key -> assertRefused(why, key.run(shop -> ((ShopOfLongs) shop).add())));
        program(_ -> new ShopOfLongs().add(), key -> assertRefused(why, key.run(_ -> {})));
        program(key -> assertState("{} {a=[1]}", key));
    }

    @Test
    void aSnapshotMayShareOnlyImmutableValuesWithASavedMap() {
        program(key -> {
            assertRefused(
                    "contains a value of the saved map 'lists'",
                    key.run(shop -> shop.state.put("a", shop.lists.computeIfAbsent("a", _ -> new ArrayList<>()))));
            key.run(shop -> shop.state.put("b", shop.lists.computeIfAbsent("b", _ -> List.of(1))))
                    .get();
            assertState("{b=[1]} {b=[1]}", key);
        });
    }
}
