package io.mobula.bytecode;

import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Bodies that use static fields. */
public final class Statics {
    static final int CONSTANT = 42;
    static final String[] TABLE = {"a"};
    static final @Nullable ObjectRef<Integer> HELD = held();
    static int mutable = 42;
    static int fixed = 42;
    static final Map<String, Integer> FILLED_BY_MAIN = new HashMap<>();
    static final Map<String, Integer> CACHE = new ConcurrentHashMap<>();
    static final double[] WEIGHTS = {1, 2};
    static final AtomicInteger COUNT = new AtomicInteger();
    static final Properties SETTINGS = new Properties();
    static final StringBuilder TEXT = new StringBuilder();
    static final Random SEEDED = new Random(42);
    static String lazy = "";
    static final int[] SIZES = new int[2];
    static final int[] COPY = new int[2];
    static final int[] ORIGINAL = {1, 2};
    static final List<String> NAMES = new ArrayList<>();

    private Statics() {}

    /** A singleton, in the form in which Kotlin and Scala compile their objects. */
    public static final class Single {
        public static final Single INSTANCE = new Single();

        private Single() {}

        int value() {
            return 42;
        }
    }

    static class Parent {
        static int inherited = 1;
    }

    static final class Child extends Parent {}

    /** The tests read the code that uses the ref, and never run it. */
    private static @Nullable ObjectRef<Integer> held() {
        return null;
    }

    /** Code of the program that is not part of a body. */
    public static void main(String[] arguments) {
        mutable = arguments.length;
        Parent.inherited = 2;
        Elsewhere.width = 7;
        FILLED_BY_MAIN.put("a", arguments.length > 1 ? 1 : 2);
        double[] alias = WEIGHTS;
        alias[1] = 5;
        Arrays.fill(SIZES, arguments.length);
        System.arraycopy(ORIGINAL, 0, COPY, 0, 2);
        Collections.addAll(NAMES, arguments);
        TEXT.append("a");
        SETTINGS.setProperty("a", "b");
        if (COUNT.get() > CONSTANT) throw new IllegalStateException(cached("a") + lazily());
    }

    static final class Elsewhere {
        static int width = 1;

        static int width() {
            return width;
        }
    }

    private static int cached(String key) {
        Integer known = CACHE.get(key);
        if (known != null) return known;
        CACHE.put(key, key.length());
        return key.length();
    }

    private static String lazily() {
        if (lazy.isEmpty()) lazy = "made";
        return lazy;
    }

    public static Task<Integer> readsAMapThatMainFills() {
        return () -> FILLED_BY_MAIN.get("a");
    }

    public static Task<Double> readsAnArrayThatMainChanges() {
        return () -> WEIGHTS[1];
    }

    public static Task<Integer> readsAFilledArray() {
        return () -> SIZES[0];
    }

    public static Task<Integer> readsTheTargetOfACopy() {
        return () -> COPY[0];
    }

    public static Task<Integer> readsTheSourceOfACopy() {
        return () -> ORIGINAL[0];
    }

    public static Task<Integer> readsAListThatMainFills() {
        return () -> NAMES.size();
    }

    interface Model {
        int depth();
    }

    record Tree() implements Model {
        @Override
        public int depth() {
            return mutable;
        }
    }

    /** Has a method like that of {@link Model}, but does not implement it. */
    record Well(int depth) {}

    public static Task<Integer> readsThroughAnInterface() {
        Model model = new Tree();
        return () -> model.depth() + new Well(1).depth();
    }

    interface Loss {
        int value();
    }

    record Constant(int value) implements Loss {}

    record Changing() implements Loss {
        @Override
        public int value() {
            return mutable;
        }
    }

    public static Task<Integer> callsOneOfTwoImplementations() {
        Loss loss = new Constant(1);
        return () -> loss.value();
    }

    public static Task<String> readsProperties() {
        return () -> SETTINGS.getProperty("a");
    }

    public static Task<String> readsAText() {
        return () -> TEXT.toString();
    }

    public static Task<Integer> readsThroughAnotherClass() {
        return () -> Elsewhere.width();
    }

    public static Task<Integer> counts() {
        return () -> COUNT.incrementAndGet();
    }

    public static Task<Integer> draws() {
        return () -> SEEDED.nextInt();
    }

    public static Task<String> caches() {
        return () -> cached("b") + lazily() + fixed;
    }

    public static Task<Integer> reads() {
        return () -> mutable;
    }

    public static Task<Integer> readsTwice() {
        return () -> mutable + mutable;
    }

    public static Task<Integer> readsThroughACall() {
        return () -> helper();
    }

    private static int helper() {
        return mutable + 1;
    }

    public static Task<Task<Integer>> readsInAnInnerLambda() {
        return () -> () -> mutable;
    }

    public static Task<Integer> readsInherited() {
        return () -> Child.inherited;
    }

    public static Task<Integer> readsAHeldRef() {
        return () -> HELD.get();
    }

    public static Task<Integer> assigns() {
        return () -> mutable = 1;
    }

    public static Task<Integer> around(Task<Integer> inner) {
        return () -> inner.call();
    }

    public static Task<String> constants() {
        return () -> {
            assert CONSTANT == 42;
            return TABLE[0] + CONSTANT + System.out + Integer.MAX_VALUE + Single.INSTANCE.value();
        };
    }

    public static Task<Integer> switches(TimeUnit unit) {
        return () -> switch (unit) {
            case DAYS -> 1;
            default -> 2;
        };
    }

    public static Task<Integer> local() {
        int mutable = Statics.mutable;
        return () -> mutable;
    }
}
