package io.mobula.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Provides each {@link Need} once, when the first test asks for it. Thread-safe. */
final class Supplies {
    private static final List<String> KUBERNETES =
            List.of("coredns", "etcd", "kubernetes-client", "kubernetes-helm", "kubernetes-node", "kubernetes-server");

    private final Checkout checkout;
    private final Map<Need, List<String>> provided = new EnumMap<>(Need.class);
    private final Map<Need, Failure> failed = new EnumMap<>(Need.class);

    Supplies(Checkout checkout) {
        this.checkout = checkout;
    }

    static Path pythonWithModels(Checkout checkout) throws IOException {
        return PythonEnvironment.programs(checkout, List.of("tools", "models")).resolve("python");
    }

    /** Returns the options that tell the JVM of the tests where to find it. */
    synchronized List<String> provide(Need need) throws IOException {
        if (failed.containsKey(need)) throw failed.get(need);
        try {
            if (!provided.containsKey(need)) provided.put(need, make(need));
        } catch (Failure failure) {
            failed.put(need, failure);
            throw failure;
        }
        return provided.get(need);
    }

    private List<String> make(Need need) throws IOException {
        return switch (need) {
            case RELEASE -> List.of("-Dtests.release=" + Release.LAST.classPath(checkout));
            case NETWORK -> network();
            case NATIVE_LIBRARIES -> List.of("-Dtests.models=true");
            case PYTHON_MODELS -> pythonModels();
            case DELIVERY -> List.of("-Dtests.delivery=true");
            case CLIENTS -> List.of("-Dtests.clients=true");
            case ACCOUNTS -> List.of("-Dtests.accounts=" + account("a") + "," + account("b"));
            case KUBERNETES -> List.of("-Dtests.kubernetes=" + kubernetes());
            case IMAGES -> List.of("-Dtests.images=" + images());
        };
    }

    private static List<String> network() {
        Namespaces.obstacle().ifPresent(reason -> {
            throw new Failure("The network tests cannot run: " + reason);
        });
        // In the namespaces the user is root, so Java would take root's home.
        return List.of("-Dtests.network=true", "-Duser.home=" + System.getProperty("user.home"));
    }

    private List<String> pythonModels() throws IOException {
        Path python = pythonWithModels(checkout);
        Path llama = CondaPrograms.install(List.of("llama.cpp=*=cpu*")).resolve("llama-server");
        return List.of(
                "-Dtests.python.models=" + python,
                "-Dtests.mlflow=" + MlflowServer.start(checkout, python),
                "-Dtests.llama=" + llama);
    }

    private static Path kubernetes() throws IOException {
        requireRoot("start Kubernetes");
        return CondaPrograms.install(KUBERNETES);
    }

    private Path images() throws IOException {
        Path kubectl = kubernetes().resolve("kubectl");
        Path context = Cleanup.temporaryFolder("context");
        Archive.run(checkout, List.of(context.toString()));
        var images = new TestImages(Cleanup.temporaryFolder("images"));
        images.importBase(kubectl);
        return images.build(checkout, context);
    }

    private static String account(String letter) {
        requireRoot("make accounts");
        String account = "mobula-test-" + ProcessHandle.current().pid() + "-" + letter;
        Command.of("useradd", "--system", "--no-create-home", account).run();
        Cleanup.atExit(() -> Command.of("userdel", account).run());
        return account;
    }

    private static void requireRoot(String purpose) {
        if (!System.getProperty("user.name").equals("root"))
            throw new Failure("These tests need root, because they " + purpose + ".");
    }
}
