package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.spi.CommandProvider;
import io.mobula.yaml.ClassPath;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import io.mobula.yaml.YamlText;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A YAML file that describes deployments, for {@code mobula serve deploy}. The whole file is checked before anything is deployed. */
final class DeploymentFile implements Closeable {
    /** @param tokenSecret the name of the secret that has the token */
    private record Entry(
            String name, Deployment<?> deployment, NamedMethod constructor, Optional<YamlNode> tokenSecret) {}

    private final URLClassLoader classes;
    private final Optional<ListenKey> listen;
    private final List<Entry> entries = new ArrayList<>();

    /** Throws {@link Mistake} if the file is wrong. */
    DeploymentFile(Path file) throws IOException {
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        YamlNode root = YamlParser.parse(file.toString(), YamlText.read(file, YamlText.MOST_MIB));
        root.allow(List.of("class-path", "listen", "deployments"));
        listen = root.find("listen").map(ListenKey::read);
        classes = new URLClassLoader(
                root.find("class-path")
                        .map(paths -> ClassPath.of(paths, folder).toArray(URL[]::new))
                        .orElse(new URL[0]),
                Serve.class.getClassLoader());
        try {
            for (YamlNode.Field field : root.get("deployments").fields()) entries.add(entry(field, folder));
        } catch (RuntimeException | Error e) {
            classes.close();
            throw e;
        }
    }

    private Entry entry(YamlNode.Field field, Path folder) {
        boolean isReady = field.value().find("class").isEmpty()
                && field.value().find("model").isPresent();
        YamlNode name = field.value().get(isReady ? "model" : "class");
        try {
            Class<?> type = isReady ? ModelServer.class : Class.forName(name.text(), false, classes);
            return new Entry(
                    field.key().text(),
                    new DeploymentReader(type, folder).read(field.key(), field.value()),
                    name.checked(() -> NamedMethod.constructorOf(type)),
                    field.value().find("token-secret"));
        } catch (ClassNotFoundException missing) {
            throw name.mistake("the class path has no class " + name.text());
        } catch (LinkageError broken) {
            throw name.mistake("the class cannot be loaded: " + broken);
        }
    }

    List<String> names() {
        return entries.stream().map(Entry::name).toList();
    }

    /** Deploys these entries in the order of the file, and leaves them running. */
    void deploy(List<String> names, CommandProvider.Terminal terminal) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(classes); // a new session sends this loader's class path to the nodes
        try {
            deployEntries(
                    entries.stream().filter(entry -> names.contains(entry.name)).toList(), terminal);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private void deployEntries(List<Entry> chosen, CommandProvider.Terminal terminal) {
        Mobula mobula = terminal.mobula();
        PrintWriter out = terminal.out();
        List<Entry> withTokens =
                chosen.stream().map(entry -> withToken(entry, mobula)).toList();
        try (Serving serving = Serving.on(mobula)) {
            listen.ifPresent(key -> key.open(serving));
            for (Entry entry : withTokens) {
                long version = deploy(entry.deployment.on(serving), entry.constructor)
                        .status()
                        .targetVersion();
                serving.keep(); // not earlier, so that a first deploy that fails leaves no listener behind
                terminal.recordChange("deploy", entry.name);
                String model = serving.pins().kept(entry.name).get(version);
                out.println("Deployed " + entry.name + ", version " + version
                        + (model == null ? "" : ", with model " + model) + ".");
                out.flush();
            }
            if (listen.isPresent()) out.println("Listener " + serving.uri());
            out.flush();
        }
    }

    @SuppressWarnings("unchecked") // the constructor is that of the deployed class
    private static Handle<Object> deploy(Deployment<?> deployment, NamedMethod constructor) {
        return ((Deployment<Object>) deployment).deploy(constructor::create);
    }

    private static Entry withToken(Entry entry, Mobula mobula) {
        return entry.tokenSecret
                .map(secret -> secret.checked(() -> new Entry(
                        entry.name,
                        entry.deployment.token(
                                mobula.secrets().read(secret.text()).reveal()),
                        entry.constructor,
                        Optional.empty())))
                .orElse(entry);
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
