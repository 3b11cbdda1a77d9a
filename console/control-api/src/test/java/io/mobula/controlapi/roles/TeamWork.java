package io.mobula.controlapi.roles;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Secret;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.record.RecordJournal;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;
import io.mobula.workflow.Command;
import io.mobula.workflow.Workflow;
import java.util.List;

/** The code that runs on the node. It is apart from the tests, because jobs cannot load the runtime's classes that they use. */
final class TeamWork {
    static final Workflow<String, String> LOGIN = Workflow.define(
            "login",
            (w, user) -> w.task(
                    "url", () -> user.get() + ":" + Secret.read("password").reveal()));
    static final Workflow<String, String> PAYROLL =
            Workflow.define("payroll", (w, text) -> w.task("payroll-step", () -> text.get()));

    static final Workflow<Integer, byte[]> ZEROS =
            Workflow.define("zeros", (w, size) -> w.task("fill", () -> new byte[size.get()]));

    static final Workflow<List<Integer>, List<byte[]>> MANY_ZEROS = Workflow.define(
            "many", (w, sizes) -> w.map("each", sizes, size -> w.task("fill", () -> new byte[size.get()])));

    static final class Model {
        private final byte[] weights;

        Model(byte[] weights) {
            this.weights = weights;
        }

        int size() {
            return weights.length;
        }
    }

    private TeamWork() {}

    static ActorHandle<Model> startModel(Mobula session, String name, ObjectRef<byte[]> weights) {
        return session.actor().name(name).detached().start(() -> new Model(weights.get()));
    }

    static Handle<Model> deployModel(Serve serve, String name, byte[] weights) {
        return serve.deployment(name, Model.class).deploy(() -> new Model(weights));
    }

    static int sizeOf(Handle<Model> model) {
        return model.call(Model::size).get();
    }

    /** Returns when the bytes are in the executor's store, without fetching them. */
    static ObjectRef<byte[]> zerosOnNode(Mobula session, int size) {
        ObjectRef<byte[]> zeros = session.submit(() -> new byte[size]);
        session.submit(() -> zeros.get().length).get();
        return zeros;
    }

    private static Mobula view(String project) {
        return RunStorage.of(Mobula.current()).viewOf(new ProjectName(project));
    }

    static String password(Mobula session, String project) {
        return session.submit(() -> view(project).secrets().read("password").reveal())
                .get();
    }

    static int runs(Mobula session, String project) {
        return session.submit(() -> RecordJournal.of(RunStorage.of(view(project)))
                        .listAll("run/")
                        .size())
                .get();
    }

    static int failWithPassword(Mobula session) {
        return session.submit(() ->
                        Integer.parseInt("login " + Secret.read("password").reveal()))
                .get();
    }

    static ObjectRef<byte[]> copy(Mobula session, ObjectRef<byte[]> bytes) {
        return session.submit(() -> bytes.get().clone());
    }

    /** The variable as the command of a step sees it. */
    static String variable(Mobula session, String name) {
        return session.submit(() -> Command.of("printenv", name).call().text().strip())
                .get();
    }

    /** Runs a shell command in a task, and returns what it has printed. */
    static String shell(Mobula session, String command) {
        return session.submit(() -> {
                    try (var output =
                            new ProcessBuilder("sh", "-c", command).start().getInputStream()) {
                        String printed = new String(output.readAllBytes(), UTF_8).strip();
                        System.out.println(printed);
                        return printed;
                    }
                })
                .get();
    }
}
