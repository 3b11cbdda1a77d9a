package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.RunStorage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.function.Executable;

/** A program that keeps its settings in statics. It lies outside {@code io.mobula}, whose statics are never sent. */
public final class Settings {
    private static int epochs = 1;
    private static double rate;
    private static String name = "none".repeat(2);
    private static Object resource;
    private static Random random = new Random();
    private static final Map<String, Integer> LIMITS = new HashMap<>();
    private static final List<String> LAYERS = new ArrayList<>(List.of("input"));
    private static final double[] WEIGHTS = new double[50_000];
    private static final Options OPTIONS = new Options();
    private static final Map<Integer, Long> CACHE = new ConcurrentHashMap<>();
    private static boolean holderIsInitialised;

    private Settings() {}

    private static final class Options {
        final Object lock = new Object();
        final List<String> files = new ArrayList<>();
        int depth = 2;
    }

    private static final class Holder {
        static int[] model = {7};

        static {
            holderIsInitialised = true;
        }
    }

    interface Model {
        int epochs();
    }

    static final class Tree implements Model {
        private final int first = epochs;

        @Override
        public int epochs() {
            return 100 * first + epochs;
        }
    }

    record Reader() implements IntSupplier {
        @Override
        public int getAsInt() {
            return epochs;
        }
    }

    /** The body gives on the nodes what it gives here. */
    private static <T> void assertSame(Mobula mobula, Task<T> body) throws Exception {
        assertEquals(body.call(), mobula.submit(body).get());
    }

    private static String all() {
        synchronized (OPTIONS.lock) {
            return List.of(
                            epochs,
                            rate,
                            name,
                            LIMITS,
                            LAYERS,
                            Arrays.stream(WEIGHTS).sum(),
                            OPTIONS.depth,
                            OPTIONS.files)
                    .toString();
        }
    }

    public static void bodiesSeeThePresentValues(Mobula mobula) throws Exception {
        assertSame(mobula, Settings::all);
        for (int value : new int[] {5, 6, 1}) {
            Settings.class.getDeclaredField("epochs").set(null, value);
            rate = value / 10.0;
            name = "run " + value;
            LIMITS.clear();
            LIMITS.put("limit " + value, value);
            LAYERS.add("layer " + value);
            WEIGHTS[value] = value;
            OPTIONS.depth = value;
            OPTIONS.files.addFirst("file " + value);
            assertSame(mobula, Settings::all);
        }
        Arrays.fill(WEIGHTS, 0);
    }

    public static void allKindsOfBodiesSeeThem(Mobula mobula) throws Exception {
        epochs = 11;
        assertEquals(List.of(12, 13), mobula.map(List.of(1, 2), n -> n + epochs));
        epochs = 12;
        assertEquals(12, mobula.submit(() -> mobula.submit(() -> epochs).get()).get());
        epochs = 13;
        IntSupplier reader = new Reader();
        assertSame(mobula, reader::getAsInt);
        epochs = 14;
        ActorHandle<Model> model = mobula.<Model>start(Tree::new);
        assertEquals(1414, model.call(each -> each.epochs()).get());
        epochs = 15;
        assertEquals(1415, model.call(each -> each.epochs()).get());
        epochs = 16;
        assertEquals(1416, model.call(Model::epochs).get());
    }

    public static void cachesAndHoldersStayOnTheNodes(Mobula mobula) {
        Task<Long> cached = () -> CACHE.computeIfAbsent(Holder.model[0], _ -> System.nanoTime());
        ActorHandle<Object> host = mobula.start(Object::new);
        assertEquals(
                host.call(_ -> cached.call()).get(),
                host.call(_ -> cached.call()).get());
        assertEquals(Map.of(), CACHE);
        assertFalse(holderIsInitialised);
    }

    public static void processesKeepTheirOwnGenerators(Mobula mobula) {
        assertTrue(mobula.submit(() -> random.nextLong()).get() != random.nextLong());
    }

    public static void lastingWorkRefusesAChangedValue(Mobula mobula) throws Exception {
        Task<Integer> reads = () -> epochs;
        epochs = 1;
        RunStorage.of(mobula).checkStatics("Work", reads);
        Settings.class.getDeclaredField("epochs").set(null, 2);
        for (Executable start : List.<Executable>of(
                () -> RunStorage.of(mobula).checkStatics("Work", reads),
                () -> mobula.actor().name("tree").detached().start(Tree::new))) {
            var refusal = assertThrows(CaptureException.class, start);
            assertEquals(ErrorCode.CAPTURE_STATIC_STATE, refusal.code());
            assertTrue(refusal.getMessage().contains("Settings.epochs"), refusal.getMessage());
        }
    }

    public static void aValueThatCannotTravelIsRefused(Mobula mobula) {
        Task<Boolean> body = () -> resource != null;
        assertFalse(mobula.submit(body).get());
        Supplier<Integer> plainLambda = () -> 1;
        for (Object value : List.of(Thread.currentThread(), plainLambda, new Random(1), mobula)) {
            resource = value;
            var refusal = assertThrows(CaptureException.class, () -> mobula.submit(body));
            assertEquals(ErrorCode.CAPTURE_STATIC_STATE, refusal.code());
            assertTrue(refusal.getMessage().contains("Settings.resource"), refusal.getMessage());
        }
        resource = null;
    }
}
