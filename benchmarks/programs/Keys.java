import io.mobula.api.Mobula;
import io.mobula.serve.Deployment;
import io.mobula.serve.RequestKey;
import io.mobula.serve.Serve;

/** Serves the same route on four replicas with and without keys, until the standard input ends. Argument: the port. */
public class Keys {
    record Input(String user, int x) {}

    static final class Echo {
        Input echo(Input input) {
            return input;
        }
    }

    private static Deployment<Echo> echo(Serve serve, String name) {
        return serve.deployment(name, Echo.class)
                .replicas(4)
                .maxOngoing(16)
                .post("/" + name, Input.class, Echo::echo);
    }

    public static void main(String[] arguments) throws Exception {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula).http(Integer.parseInt(arguments[0]))) {
            RequestKey header = RequestKey.header("X-User");
            echo(serve, "none").deploy(Echo::new);
            echo(serve, "header").key(header).deploy(Echo::new);
            echo(serve, "field").key(RequestKey.field("user")).deploy(Echo::new);
            echo(serve, "objects").key(header).objectPerKey(1_000).deploy(Echo::new);
            System.out.println("serving");
            System.in.readAllBytes();
        }
    }
}
