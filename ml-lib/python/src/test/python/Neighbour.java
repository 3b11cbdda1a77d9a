import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.spi.Providers;
import io.mobula.python.PythonActor;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The Java program of test_remote_java.py. It ends with its input. */
class Neighbour implements Restorable<String> {
    record Order(String item, BigDecimal price) {}

    Order first(List<Order> orders) {
        return orders.getFirst();
    }

    Object same(Object value) {
        return value;
    }

    CompletionStage<double[]> later(double[] values) {
        return CompletableFuture.supplyAsync(() -> values);
    }

    CompletionStage<Object> ask(String name, String group, String method, List<Object> arguments) {
        var python = Mobula.current().find(PythonActor.class, name).orElseThrow();
        return python.withGroup(group)
                .call(actor -> actor.call(Object.class, method, arguments.toArray()))
                .toCompletableFuture();
    }

    int pay(String key, int amount) {
        var purse = Mobula.current().byKey(PythonActor.class, "purses").of(key);
        return purse.call(actor -> actor.call(Integer.class, "add", amount)).get();
    }

    @Override
    public String snapshot() {
        return "nothing";
    }

    @Override
    public void restore(String state) {}

    static void main() {
        String address = Providers.get().runningCluster().orElseThrow();
        try (Mobula mobula = Mobula.connect(ConnectOptions.to(address))) {
            var actor = mobula.actor().name("neighbour").start(Neighbour::new);
            var keys = mobula.byKey(Neighbour.class, "neighbours").define(_ -> new Neighbour());
            IO.println("ready");
            IO.readln();
            keys.remove();
            actor.kill();
        }
    }
}
