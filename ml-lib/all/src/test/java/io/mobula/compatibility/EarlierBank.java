package io.mobula.compatibility;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.TimerListener;
import io.mobula.api.resource.Resources;
import io.mobula.python.Python;
import io.mobula.python.PythonModel;
import io.mobula.serve.ReplicaContext;
import io.mobula.serve.RequestKey;
import io.mobula.serve.Serve;
import io.mobula.serve.Server;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Wrote {@code bab90e384-bank.zip} with that release, by the script {@code src/test/stored/bank/write}. The stored data
 * names these classes and lambdas, so they must not change. They are public because code of another build calls them.
 */
public final class EarlierBank {
    static final Duration SLEEP_AFTER = Duration.ofMinutes(7);
    static final Duration CENTURY = Duration.ofDays(36_500);

    /** So many notes of this length move from the journal to a sorted file. */
    static final int NOTES = 40;

    static final String NOTE = "n".repeat(30_000);

    record Booking(String reason, int cents) {}

    public static final class Account implements Restorable<List<Booking>>, TimerListener {
        private final Map<String, String> notes = ActorContext.current().savedMap("notes");
        private final List<Booking> bookings = new ArrayList<>();
        private final ActorsByKey<Account> accounts;

        Account(ActorsByKey<Account> accounts) {
            this.accounts = accounts;
        }

        public void book(String reason, int cents) {
            bookings.add(new Booking(reason, cents));
        }

        public void pay(String to, int cents) {
            book("paid", -cents);
            accounts.of(to).send(account -> account.receive(cents));
        }

        void receive(int cents) throws InterruptedException {
            holdOnEarlierNodes();
            book("received", cents);
        }

        public String statement() {
            return bookings.stream()
                    .map(booking -> booking.reason() + " " + booking.cents())
                    .toList()
                    .toString();
        }

        public Map<String, String> notes() {
            return notes;
        }

        @Override
        public void onTimer(String name) {
            book(name, 1);
        }

        @Override
        public List<Booking> snapshot() {
            return bookings;
        }

        @Override
        public void restore(List<Booking> saved) {
            bookings.addAll(saved);
        }
    }

    record Loan(String city, int cents) {}

    /** A deployment has one for each city. */
    public static final class Branch {
        private final String city = ReplicaContext.current().key();

        String lend(Loan loan) throws InterruptedException {
            holdOnEarlierNodes();
            return city + " lends " + loan.cents();
        }
    }

    private EarlierBank() {}

    /** Keeps a call open until the cluster that writes the data is killed. Only its nodes have the variable. */
    private static void holdOnEarlierNodes() throws InterruptedException {
        if (System.getenv("BANK_HOLDS_CALLS") != null) Thread.sleep(Duration.ofDays(1));
    }

    /** @param arguments the folder of the Python code, and the file for the location of the submitted request */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula).keep().http(0)) {
            fillAccounts(mobula);
            deploy(serve, Path.of(arguments[0]));
            Files.writeString(Path.of(arguments[1]), submitLoan(serve));
        }
    }

    private static void fillAccounts(Mobula mobula) {
        ActorsByKey<Account> accounts = mobula.byKey(Account.class, "accounts");
        accounts.define(KeyOptions.DEFAULT.sleepAfter(SLEEP_AFTER), _ -> new Account(accounts));
        accounts.of("ada").run(EarlierBank::open).get();
        accounts.of("ada").run(account -> account.notes().remove("0")).get();
        accounts.of("ada").run(account -> account.notes().put("1", "changed")).get();
        accounts.of("cy").run(_ -> setTimers()).get();
        accounts.of("closed").run(account -> account.book("opened", 1)).get();
        accounts.of("closed").delete().get();
        accounts.of("ada").run(account -> account.pay("bo", 30)).get();
        accounts.of("ada").run(account -> account.pay("bo", 12)).get();
    }

    private static void open(Account account) {
        account.book("opened", 100);
        for (int i = 0; i < NOTES; i++) account.notes().put(Integer.toString(i), NOTE);
    }

    private static void setTimers() {
        ActorContext key = ActorContext.current();
        key.setTimer("cancelled", Duration.ofHours(1));
        key.setTimer("interest", Duration.ofHours(2));
        key.setTimer("jubilee", CENTURY);
        key.cancelTimer("cancelled");
    }

    private static void deploy(Serve serve, Path python) {
        Resources none = Resources.cpus(0);
        serve.deployment("branches", Branch.class)
                .resources(none)
                .key(RequestKey.path("city"))
                .objectPerKey(2)
                .respondAsync(Duration.ofHours(1))
                .route("PUT /loans/{city}", Loan.class, Branch::lend)
                .deploy(Branch::new);
        var _ = Python.project(python)
                .service("rates:Rates")
                .argument("factor", 3)
                .post("/convert", "convert")
                .deploy(serve.deployment("rates", PythonModel.class).resources(none));
        serve.server("files", Server.command("python3", "-m", "http.server", "--bind", "$HOST", "$PORT"))
                .resources(none)
                .file(python.resolve("rates.py"))
                .deploy();
    }

    private static String submitLoan(Serve serve) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(serve.uri().resolve("/loans/oslo"))
                .headers("Content-Type", "application/json", "Prefer", "respond-async")
                .PUT(HttpRequest.BodyPublishers.ofString("{\"cents\": 50}"))
                .build();
        try (var client = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
            return answer.headers().firstValue("Location").orElseThrow(() -> new IOException(answer.body()));
        }
    }
}
