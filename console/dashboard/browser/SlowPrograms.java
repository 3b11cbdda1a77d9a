import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Programs that are slow for different reasons. The argument chooses one. */
public class SlowPrograms {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            switch (arguments[0]) {
                case "straggler" -> straggler(mobula);
                case "repeated" -> repeated(mobula);
                case "serial" -> serial(mobula);
                case "million" -> million(mobula);
                case "short" -> awaitAll(mobula, 3, n -> mobula.submit(() -> n));
                default -> throw new IllegalArgumentException(arguments[0]);
            }
        }
    }

    /** Runs until it is stopped. */
    private static void straggler(Mobula mobula) {
        mobula.task()
                .name("parent")
                .submit(() -> mobula.task().name("child").submit(() -> new byte[8 << 20]).get().length)
                .get();
        awaitAll(mobula, 20, n -> mobula.task().name(MARKUP).submit(() -> {
            Thread.sleep(n == 19 ? 3_600_000 : 100);
            if (n < 3) throw new IllegalStateException(MARKUP + " in row " + n);
            return n;
        }));
    }

    /** Sends one large array with each task, until it is stopped. */
    private static void repeated(Mobula mobula) {
        double[] prices = new Random(1).doubles(4_000_000).toArray();
        while (true) awaitAll(mobula, 4, n -> mobula.task().name("look up").submit(() -> (int) prices[n]));
    }

    /** Waits for each task before it submits the next, until it is stopped. */
    private static void serial(Mobula mobula) {
        while (true) mobula.task().name("step").submit(() -> Thread.sleep(300)).get();
    }

    private static void million(Mobula mobula) {
        awaitAll(mobula, 1_000_000, n -> mobula.task().name("square").submit(() -> n * n / n));
    }

    private static void awaitAll(Mobula mobula, int count, IntFunction<ObjectRef<Integer>> submit) {
        List<ObjectRef<Integer>> refs = IntStream.range(0, count).mapToObj(submit).toList();
        mobula.await(refs, count, Duration.ofHours(1));
    }
}
