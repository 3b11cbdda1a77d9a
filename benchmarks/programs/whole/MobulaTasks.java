import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Mobula's whole programs with tasks and actors. Arguments: the program and its size. */
public class MobulaTasks {
    static final class Counter {
        private long count;

        long next() {
            return count++;
        }
    }

    public static void main(String[] arguments) {
        String program = arguments[0];
        int count = Integer.parseInt(arguments[1]);
        try (Mobula mobula = Mobula.connect()) {
            long sum = switch (program) {
                case "tasks" -> atOnce(count, item -> mobula.submit(() -> Work.empty(item)));
                case "compute" -> atOnce(count, item -> mobula.submit(() -> Work.compute(item)));
                case "items" ->
                    mobula.mapLazily(IntStream.range(0, count).boxed(), Work::small).mapToLong(n -> n).sum();
                case "in-turn" -> inTurn(count, item -> mobula.submit(() -> Work.empty(item)));
                case "actor" -> {
                    ActorHandle<Counter> counter = mobula.start(Counter::new);
                    yield inTurn(count, _ -> counter.call(Counter::next));
                }
                case "monte-carlo" -> atOnce(count, item -> mobula.submit(() -> MonteCarlo.price(item)));
                default -> throw new IllegalArgumentException(program);
            };
            Work.check(program, count, sum);
        }
    }

    private static long atOnce(int count, IntFunction<ObjectRef<Long>> submit) {
        List<ObjectRef<Long>> results = IntStream.range(0, count).mapToObj(submit).toList();
        return results.stream().mapToLong(ObjectRef::get).sum();
    }

    private static long inTurn(int count, IntFunction<ObjectRef<Long>> submit) {
        long sum = 0;
        for (int item = 0; item < count; item++) sum += submit.apply(item).get();
        return sum;
    }
}
