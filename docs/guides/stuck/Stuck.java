import io.mobula.api.*;

record Model(int weights) {}

// On one node with two CPUs, this program waits for ever. Stop it with Ctrl-C.
static void main() {
    try (Mobula mobula = Mobula.connect()) {
        mobula.task().name("load").submit(() -> IO.println("read 8 files")).get();

        ActorHandle<Model> model = mobula.actor().name("model").cpus(2).start(() -> new Model(8));
        int weights = model.call(m -> m.weights()).get();

        ObjectRef<Integer> fit = mobula.task().name("fit").submit(() -> 2 * weights);
        IO.println(mobula.task().name("score").after(fit).submit(() -> fit.get() + 1).get());
        model.kill(); // too late: fit needs one of its CPUs
    }
}
