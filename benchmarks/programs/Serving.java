import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.serve.Serve;

/** Serves a deployment that echoes its input, until the standard input ends. Argument: the port, or 0 for a free one. */
public class Serving {
    record Input(int x) {}

    record Output(int x) {}

    static final class Echo {
        Output noop(Input input) {
            return new Output(input.x());
        }
    }

    public static void main(String[] arguments) throws Exception {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula).http(Integer.parseInt(arguments[0]))) {
            serve.deployment("echo", Echo.class)
                    .resources(Resources.none())
                    .maxOngoing(64)
                    .maxQueued(4_096)
                    .post("/noop", Input.class, Echo::noop)
                    .deploy(Echo::new);
            System.out.println("serving " + serve.uri());
            System.in.readAllBytes();
        }
    }
}
