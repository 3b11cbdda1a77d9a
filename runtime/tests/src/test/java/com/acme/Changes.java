package com.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.RunStorage;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.TimeZone;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.module.SimpleSerializers;

/** A program that changes statics whose initialisers compute something, and reads statics by reflection. */
@SuppressWarnings({"UnusedVariable", "DateFormatConstant", "JavaUtilDate"}) // as in the programs of users
public final class Changes {
    private static final Logger LOG = LoggerFactory.getLogger(Changes.class);
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final SimpleModule MODULE = new SimpleModule("first");
    private static final DecimalFormat PRICE = new DecimalFormat("0.00");
    private static final SimpleDateFormat HOUR = new SimpleDateFormat("HH");
    private static final Properties OPTIONS = new Properties(4);
    private static final int[] SQUARES =
            IntStream.range(0, 100_000).map(n -> n * n).toArray();
    private static final Map<Integer, String> NAMES = names();
    /** Like Jackson 2's mapper, it is serializable and holds a lock. */
    private static final SimpleModule LOCKED = new SimpleModule("second").setDeserializerModifier(new Locking());

    private static JsonMapper mapper = JSON;
    private static int factor = 1;
    /** No body reads it. If one were given it, the submit would fail, because it cannot travel. */
    static Object unrelated;

    private Changes() {}

    private static final class Locking extends ValueDeserializerModifier {
        private static final long serialVersionUID = 1;

        final ReentrantLock lock = new ReentrantLock();
    }

    private static Map<Integer, String> names() {
        var names = new HashMap<Integer, String>();
        for (int i = 0; i < 20_000; i++) names.put(i, "name " + i);
        return names;
    }

    static <T> void assertSame(Mobula mobula, Task<T> body) throws Exception {
        assertEquals(body.call(), mobula.submit(body).get());
    }

    static void assertRefused(String field, Executable work) {
        var refusal = assertThrows(CaptureException.class, work);
        assertEquals(ErrorCode.CAPTURE_STATIC_STATE, refusal.code());
        assertTrue(refusal.getMessage().contains(field), refusal.getMessage());
    }

    private static String formatted() {
        LOG.debug("formats");
        return List.of(
                        WORD.matcher("a").matches(),
                        JSON.writeValueAsString(List.of(1)),
                        mapper.writeValueAsString(new Date(0)),
                        setsSerializers(MODULE),
                        setsSerializers(LOCKED),
                        PRICE.format(1.2567),
                        HOUR.format(new Date(0)),
                        OPTIONS)
                .toString();
    }

    private static boolean setsSerializers(SimpleModule module) {
        try {
            var field = SimpleModule.class.getDeclaredField("_serializers");
            field.setAccessible(true);
            return field.get(module) != null;
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError(missing.getMessage(), missing);
        }
    }

    public static void objectsOfLibrariesHaveTheirSettings(Mobula mobula) throws Exception {
        Task<String> body = Changes::formatted;
        assertSame(mobula, body);
        mapper = JsonMapper.builder()
                .defaultDateFormat(new SimpleDateFormat("yyyy G"))
                .build();
        MODULE.setSerializers(new SimpleSerializers());
        LOCKED.setSerializers(new SimpleSerializers());
        PRICE.setMaximumFractionDigits(3);
        PRICE.setRoundingMode(RoundingMode.DOWN);
        HOUR.setTimeZone(TimeZone.getTimeZone("GMT+05:00"));
        OPTIONS.setProperty("mode", "fast");
        assertSame(mobula, body);
    }

    public static void aLargeTableHasItsChanges(Mobula mobula) throws Exception {
        Task<String> body = () -> Arrays.hashCode(SQUARES) + NAMES.get(7);
        for (int round = 0; round < 3; round++) {
            assertSame(mobula, body);
            assertEquals(
                    body.call(), mobula.submit(() -> mobula.submit(body).get()).get());
            SQUARES[50_000]++;
            NAMES.put(7, NAMES.get(7) + "!");
        }
    }

    private static final class Registry {
        private static final List<String> NAMES = new ArrayList<>();
        static final List<String> VIEW = Collections.unmodifiableList(NAMES);
        static final List<Stage> STAGES = List.of(new Stage(), new Stage());
        static final Map<String, List<String>> GROUPS = Map.of("a", new ArrayList<>());
        private static final Map<String, Stage> BY_NAME = new HashMap<>();
        static final Map<String, Stage> FOUND = Collections.unmodifiableMap(BY_NAME);
    }

    private static final class Stage {
        int rate = 1;
    }

    public static void unmodifiableCollectionsShowWhatHasChangedBehindThem(Mobula mobula) throws Exception {
        Task<String> body =
                () -> Registry.VIEW + " " + Registry.STAGES.getLast().rate + Registry.GROUPS + Registry.FOUND.size();
        for (int round = 0; round < 3; round++) {
            Registry.NAMES.add("name " + round);
            Registry.STAGES.getLast().rate++;
            Registry.GROUPS.get("a").add("member");
            Registry.BY_NAME.put("stage " + round, new Stage());
            assertSame(mobula, body);
        }
    }

    public interface Plugin extends IntSupplier {}

    static int scaled(int value) {
        return value * factor;
    }

    public static void reflectionSeesThem(Mobula mobula) throws Exception {
        unrelated = Thread.currentThread();
        Twice.factor = 2;
        assertSame(
                mobula,
                () -> ServiceLoader.load(Plugin.class).findFirst().orElseThrow().getAsInt());
        Twice.factor = 3;
        String computed = Twice.class.getName();
        assertSame(
                mobula,
                () -> Class.forName(computed)
                        .asSubclass(Plugin.class)
                        .getConstructor()
                        .newInstance()
                        .getAsInt());
        factor++;
        assertSame(
                mobula,
                () -> Changes.class.getDeclaredMethod("scaled", int.class).invoke(null, 2));
        factor++;
        assertSame(mobula, () -> Changes.class.getDeclaredField("factor").get(null));
        String member = "getAsInt".strip();
        assertRefused(
                "computed names",
                () -> mobula.submit(
                        () -> Class.forName(computed).getMethod(member).invoke(null)));
    }

    private static final class Lasting {
        static final List<String> LAYERS = new ArrayList<>(List.of("input"));
        static final Squares CACHE = new Squares();
        static final SimpleDateFormat DAY = new SimpleDateFormat("dd");
        static final DecimalFormat SHARE = new DecimalFormat("0%");
        static final int[] SQUARES = IntStream.range(0, 100_000).toArray();
        static final String STARTS = System.setProperty("acme.starts", System.getProperty("acme.starts", "") + "x");
        static long size = Long.parseLong("4");

        static String all() {
            return LAYERS + DAY.format(new Date()) + SHARE.format(CACHE.of(2)) + SQUARES[1] + size;
        }
    }

    private static final class Squares {
        private final Map<Integer, Integer> known = new ConcurrentHashMap<>();

        int of(int number) {
            return known.computeIfAbsent(number, n -> n * n);
        }
    }

    public static void lastingWorkComparesWithTheInitialiser(Mobula mobula) throws Exception {
        Task<String> work = Lasting::all;
        Executable start = () -> RunStorage.of(mobula).checkStatics("Work", work);
        var _ = work.call();
        String starts = System.getProperty("acme.starts");
        RunStorage.of(mobula).checkStatics("Work", work);
        assertEquals(starts, System.getProperty("acme.starts"), "the rest of the initialiser has not run again");

        Lasting.LAYERS.add("output");
        assertRefused("Lasting.LAYERS", start);
        Lasting.LAYERS.removeLast();
        Lasting.size = 5;
        assertRefused("Lasting.size", start);
        Lasting.size = 4;
        Lasting.SQUARES[1] = 0;
        assertRefused("Lasting.SQUARES", start);
        Lasting.SQUARES[1] = 1;
        Lasting.SHARE.setMultiplier(10);
        assertRefused("Lasting.SHARE", start);
        Lasting.SHARE.setMultiplier(100);
        RunStorage.of(mobula).checkStatics("Work", work);
        System.clearProperty("acme.starts");
    }

    public static void callsOnDetachedActorsRefuseAChangedValue(Mobula mobula) {
        ActorHandle<Object> actor = mobula.actor().name("sizes").detached().start(Object::new);
        assertEquals(4, actor.call(_ -> Lasting.size).get());
        Lasting.size = 5;
        assertRefused("Lasting.size", () -> actor.call(_ -> Lasting.size));
        var nested = assertThrows(
                RuntimeException.class,
                () -> mobula.submit(() -> actor.call(_ -> Lasting.size).get()).get());
        assertTrue(nested.toString().contains("Lasting.size"), nested.toString());
        Lasting.size = 4;
        actor.kill();
    }
}
