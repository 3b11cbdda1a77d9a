import io.mobula.api.Mobula;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;

/** A run that waits for a signal after many steps. Arguments: {@code begin} or {@code continue}, and the number of steps. */
public class LongRun {
    static final Signal<Integer> GO = Signal.of("go", Integer.class);

    static final Workflow<Integer, Long> CHAIN = Workflow.durable("chain", Integer.class, (w, steps) -> {
        long sum = 0;
        for (int i = 0; i < steps; i++) {
            int item = i;
            sum += w.task("echo", () -> item);
        }
        int last = w.signal(GO);
        return sum + w.task("last", () -> last);
    });

    public static void main(String[] arguments) throws InterruptedException {
        int steps = Integer.parseInt(arguments[1]);
        try (Mobula mobula = Mobula.connect()) {
            Run<Long> run = Workflows.on(mobula).startOnce("long", CHAIN, steps);
            if (arguments[0].equals("begin")) {
                while (run.steps().size() <= steps) Thread.sleep(1_000); // the wait for the signal is a step too
                return;
            }
            run.send(GO, steps);
            if (run.result() != steps * (steps + 1L) / 2) throw new IllegalStateException("The run has a wrong result");
        }
    }
}
