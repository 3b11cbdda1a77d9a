import io.mobula.api.Mobula;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.util.List;
import java.util.stream.IntStream;

/** Mobula's whole programs with durable steps. Arguments: the program and its size. */
public class MobulaSteps {
    static final Workflow<Integer, Long> MAP = Workflow.durable("map", Integer.class, (w, count) -> {
        List<Integer> items = IntStream.range(0, count).boxed().toList();
        List<Long> results = w.map("items", items, item -> w.task("empty", () -> Work.empty(item)));
        return results.stream().mapToLong(result -> result).sum();
    });

    static final Workflow<Integer, Long> CHAIN = Workflow.durable("chain", Integer.class, (w, count) -> {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            int item = i;
            sum += w.task("empty", () -> Work.empty(item));
        }
        return sum;
    });

    public static void main(String[] arguments) {
        String program = arguments[0];
        int count = Integer.parseInt(arguments[1]);
        try (Mobula mobula = Mobula.connect()) {
            Work.check(program, count, Workflows.on(mobula).start(program.equals("map") ? MAP : CHAIN, count).result());
        }
    }
}
