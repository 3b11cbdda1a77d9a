import io.mobula.api.Mobula;
import io.mobula.serve.*;
import io.mobula.serve.infer.BadRequest;

record Flat(double area) {}

record Estimate(long rent, int year) {}

record RentModel(int year, double base, double perSquareMetre) {
    static RentModel load(Path file) throws IOException {
        String[] cells = Files.readString(file).strip().split(",");
        return new RentModel(Integer.parseInt(cells[0]), Double.parseDouble(cells[1]), Double.parseDouble(cells[2]));
    }

    Estimate estimate(Flat flat) {
        if (flat.area() <= 0) throw new BadRequest("area must be above 0");
        return new Estimate(Math.round(base + perSquareMetre * flat.area()), year);
    }
}

static void main(String[] arguments) {
    String file = arguments[0] + ".csv";
    try (Mobula mobula = Mobula.connect();
            Serve serve = Serve.on(mobula).http(8000)) {
        var deployment = serve.deployment("rents", RentModel.class)
                .file(Path.of("docs/guides/rents", file))
                .post("/rent", Flat.class, RentModel::estimate)
                .replicas(2);
        if (List.of(arguments).contains("canary"))
            deployment = deployment.canary(20).rollbackOnErrors(0.05, Duration.ofMinutes(10));
        deployment.deploy(() -> RentModel.load(ReplicaContext.current().file(file)));
        serve.keep(); // the deployment stays on the cluster when this program ends
        IO.println("Serving " + serve.uri() + "/rent");
    }
}
