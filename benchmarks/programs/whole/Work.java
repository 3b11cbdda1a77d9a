import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.IntFunction;

/** The bodies that the whole programs of all Java systems run, and the checks of their results. */
final class Work {
    private Work() {}

    /** The body of an empty task or step. */
    static long empty(int item) {
        return item;
    }

    /** Keeps one core busy for some milliseconds. There are only two results, so that checking them is cheap. */
    static long compute(int item) {
        long x = item % 2;
        for (int i = 0; i < 2_000_000; i++) x = x * 6364136223846793005L + (x >>> 29) + 1;
        return x;
    }

    /** Keeps one core busy for about a microsecond. It returns the item, but the compiler cannot know that. */
    static long small(int item) {
        long x = item;
        for (int i = 0; i < 500; i++) x = x * 6364136223846793005L + (x >>> 29) + 1;
        return x == 0 ? -1 : item;
    }

    /** Submits all tasks, and then adds up their results. */
    static long atOnce(int count, IntFunction<Future<Long>> submit) throws Exception {
        List<Future<Long>> results = new ArrayList<>();
        for (int item = 0; item < count; item++) results.add(submit.apply(item));
        long sum = 0;
        for (Future<Long> result : results) sum += result.get();
        return sum;
    }

    /** Adds up the results, and waits for each before it submits the next task. */
    static long inTurn(int count, IntFunction<Future<Long>> submit) throws Exception {
        long sum = 0;
        for (int item = 0; item < count; item++) sum += submit.apply(item).get();
        return sum;
    }

    /** Throws unless the sum is that of the program's results for the items below the count. Prints the sum of the simulation, which is compared with the plain one. */
    static void check(String program, int count, long sum) {
        if (program.equals("monte-carlo")) {
            System.out.println("result " + sum);
            return;
        }
        long expected = program.equals("compute")
                ? (count + 1) / 2 * compute(0) + count / 2 * compute(1)
                : (long) count * (count - 1) / 2;
        if (sum != expected) throw new IllegalStateException("The sum is " + sum + " instead of " + expected);
    }
}
