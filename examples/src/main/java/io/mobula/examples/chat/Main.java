package io.mobula.examples.chat;

import io.mobula.api.ActorsByKey;
import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.examples.digits.NodeKiller;
import io.mobula.serve.Deployment;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** Runs the chat service with many users, while a node is killed and the model is updated. {@code mobula demo --chat} starts it. */
public final class Main {
    private static final int USERS = 40;

    private final ChatClient client;
    private final PrintStream out;

    /** The turns that each user has been told. */
    private final Map<String, List<Conversation.Turn>> told = new TreeMap<>();

    private Main(ChatClient client, PrintStream out) {
        this.client = client;
        this.out = out;
        for (int user = 1; user <= USERS; user++) told.put("user-" + user, new ArrayList<>());
    }

    public static void main(String[] arguments) throws Exception {
        try (Mobula mobula = Mobula.connect()) {
            run(mobula, System.out, () -> killNode(mobula));
        }
    }

    /** @param fault returns a line that says what it has done */
    static void run(Mobula mobula, PrintStream out, Supplier<String> fault) throws Exception {
        try (Serve serve = Serve.on(mobula).http(0);
                HttpClient http = HttpClient.newHttpClient()) {
            Deployment<Model> models =
                    serve.deployment("model", Model.class).replicas(2).maxOngoing(16);
            Handle<Model> model = models.deploy(() -> new Model(1));
            ActorsByKey<Conversation> conversations =
                    mobula.byKey(Conversation.class, "conversations").define(_ -> new Conversation(model));
            try {
                ChatService.deploy(serve, conversations);
                var users = new Main(new ChatClient(http, serve::uri), out);
                users.talk("I am %s", () -> USERS + " users begin a conversation.");
                users.talk("Are you still there?", fault);
                users.talk("Have you changed?", () -> {
                    models.deploy(() -> new Model(2));
                    return "The model is updated while they talk.";
                });
                users.talk("Who am I?", () -> "The new model continues each conversation.");
                users.check();
            } finally {
                conversations.remove();
            }
        }
    }

    private static String killNode(Mobula mobula) {
        List<String> nodes =
                mobula.cluster().nodes().stream().map(Cluster.Node::name).toList();
        return Optional.ofNullable(System.getenv("MOBULA_DIR"))
                .map(Path::of)
                .filter(folder -> nodes.size() > 1 && Files.exists(NodeKiller.supervisor(folder)))
                .flatMap(folder -> NodeKiller.killOneOf(folder, nodes))
                .map(killed -> killed.node() + " is killed with kill -9 while they talk.")
                .orElse("There is no node of a local cluster to kill.");
    }

    /** Lets each user say one thing, while something else happens. */
    private void talk(String text, Supplier<String> meanwhile) throws InterruptedException, ExecutionException {
        var turns = new ArrayList<Future<?>>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            told.forEach((user, earlier) -> turns.add(
                    threads.submit(() -> earlier.add(client.say(user, earlier.size() + 1, text.replace("%s", user))))));
            out.println(meanwhile.get());
        }
        for (Future<?> turn : turns) turn.get();
        Conversation.Turn shown = Objects.requireNonNull(told.get("user-1")).getLast();
        out.println("  user-1: " + shown.question() + "\n  chat:   " + shown.answer());
    }

    private void check() throws IOException, InterruptedException {
        int turns = 0;
        for (Map.Entry<String, List<Conversation.Turn>> user : told.entrySet()) {
            List<Conversation.Turn> saved = client.history(user.getKey());
            if (!saved.equals(user.getValue()))
                throw new IllegalStateException(user.getKey() + " was told " + user.getValue() + ", but has " + saved);
            turns += saved.size();
        }
        out.println("All " + turns + " turns are saved, each once and in its order.");
    }
}
