import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * Runs the workflows of a Java peer, and checks their results.
 *
 * <p>Arguments of a whole program: {@code map} or {@code chain}, its size, and the server's port. For warm rates, they are followed by the
 * seconds of the warm-up, the number of repeats, and the seconds of each; the program then prints the median seconds of a run for each repeat.
 */
final class PeerSteps {
    /** Runs a workflow with this number of steps, and returns the sum of their results. */
    interface Workflow {
        long run(int count);
    }

    private PeerSteps() {}

    /** Ends the process, because the runs have ended and an orderly shutdown would only add to the peer's time. */
    static void runAndExit(String[] arguments, Workflow map, Workflow chain) {
        String program = arguments[0];
        int count = Integer.parseInt(arguments[1]);
        DoubleSupplier seconds = () -> {
            long start = System.nanoTime();
            Work.check(program, count, (program.equals("map") ? map : chain).run(count));
            return (System.nanoTime() - start) / 1e9;
        };
        try {
            if (arguments.length == 3) seconds.getAsDouble();
            else repeat(seconds, Double.parseDouble(arguments[3]), Integer.parseInt(arguments[4]), Double.parseDouble(arguments[5]));
        } catch (RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void repeat(DoubleSupplier run, double warmUpSeconds, int repeats, double seconds) {
        medianDuring(warmUpSeconds, run);
        for (int i = 0; i < repeats; i++) System.out.println(medianDuring(seconds, run));
    }

    private static double medianDuring(double seconds, DoubleSupplier run) {
        List<Double> values = new ArrayList<>();
        long start = System.nanoTime();
        do values.add(run.getAsDouble());
        while (System.nanoTime() - start < seconds * 1e9);
        values.sort(null);
        return (values.get((values.size() - 1) / 2) + values.get(values.size() / 2)) / 2;
    }
}
