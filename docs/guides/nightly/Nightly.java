import io.mobula.api.*;
import io.mobula.trigger.*;
import io.mobula.workflow.*;

static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

/** The input is the folder of all sales. A run adds up those of the day before its scheduled time. */
static final Workflow<String, String> NIGHTLY = Workflow.define("nightly", String.class, (w, sales) -> {
    var day = w.scheduledFor().map(time -> LocalDate.ofInstant(time, ZONE).minusDays(1).toString());
    var files = w.task("list", () -> listShops(Path.of(sales.get(), day.get())));
    var sums = w.map("shop", files, file -> w.task("add")
            .retry(Retry.times(3).on(IOException.class)) // another attempt cannot repair a wrong number
            .run(() -> addUp(Path.of(file.get()))));
    return w.task("report", () -> {
        String line = day.get() + ": " + sums.get().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        Files.writeString(Path.of(sales.get(), day.get(), "total.txt"), line + "\n");
        return line;
    });
});

static void main(String[] arguments) {
    String sales = "/tmp/sales";
    try (Mobula mobula = Mobula.connect()) {
        if (arguments[0].equals("schedule")) {
            Triggers.on(mobula).set(Trigger.cron("nights", "30 2 * * *", ZONE), NIGHTLY, sales);
            IO.println("The workflow nightly runs at 02:30");
        } else {
            var night = LocalDate.parse(arguments[0]).atTime(2, 30).atZone(ZONE);
            IO.println(Workflows.on(mobula).scheduledFor(night).start(NIGHTLY, sales).result());
        }
    }
}

static List<String> listShops(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
        return files.map(Path::toString).filter(name -> name.endsWith(".csv")).sorted().toList();
    }
}

/** Adds up a file of lines such as "tea,4.50". */
static BigDecimal addUp(Path file) throws IOException {
    IO.println("Reading " + file.getFileName());
    return Files.readAllLines(file).stream()
            .map(line -> new BigDecimal(line.substring(line.indexOf(',') + 1)))
            .reduce(BigDecimal.ZERO, BigDecimal::add);
}
