import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.stream.IntStream;

/** Runs an empty task on each node. With the argument {@code tasks}, it then prints the seconds of 100,000 more. */
final class Work {
    private Work() {}

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            mobula.cluster().nodes().stream()
                    .map(node -> mobula.task().onNode(node.name()).submit(() -> 0))
                    .toList()
                    .forEach(ObjectRef::get);
            if (!arguments[0].equals("tasks")) return;
            long start = System.nanoTime();
            IntStream.range(0, 100_000).mapToObj(number -> mobula.submit(() -> number)).toList().forEach(ObjectRef::get);
            System.out.println((System.nanoTime() - start) / 1e9);
        }
    }
}
