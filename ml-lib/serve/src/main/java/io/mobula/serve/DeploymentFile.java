package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.serve.server.ServerEntries;
import io.mobula.serve.spi.EntryReader;
import io.mobula.workflow.spi.DeploymentFiles;
import io.mobula.yaml.ClassPath;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import io.mobula.yaml.YamlText;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** A YAML file that describes deployments, for {@code mobula serve deploy}. The whole file is checked before anything is deployed. */
final class DeploymentFile implements DeploymentFiles.Opened {
    /** Public only for the service loader. */
    public static final class Provider implements DeploymentFiles {
        @Override
        public Opened open(Path file) throws IOException {
            return new DeploymentFile(file);
        }

        @Override
        public Map<String, Long> versions(Mobula mobula) {
            return Serve.status(mobula).stream()
                    .flatMap(status -> status.deployments().stream())
                    .filter(one -> one.state() != ServeStatus.State.REMOVING)
                    .collect(Collectors.toMap(
                            ServeStatus.DeploymentStatus::name, ServeStatus.DeploymentStatus::targetVersion));
        }

        @Override
        public void remove(String name, Mobula mobula) {
            try (Serve serve = Serve.on(mobula)) {
                serve.remove(name);
            }
        }
    }

    /** Whether deployments outlive the command. */
    private enum Lifetime {
        KEPT,
        COMMAND
    }

    /** @param tokenSecret the name of the secret that has the token */
    private record Entry(
            String name,
            Deployment<?> deployment,
            BiFunction<Deployment<?>, Mobula, Handle<?>> deploy,
            Optional<YamlNode> tokenSecret,
            Optional<String> code) {}

    private final YamlNode root;
    private final URLClassLoader classes;
    private final Optional<ListenKey> listen;
    private final List<Entry> entries = new ArrayList<>();
    private final List<EntryReader<?>> readers = new ArrayList<>();

    /** Throws {@link Mistake} if the file is wrong. */
    DeploymentFile(Path file) throws IOException {
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        root = YamlParser.parse(file.toString(), YamlText.read(file, YamlText.MOST_MIB));
        var keys = new ArrayList<>(List.of("class-path", "listen", "deployments"));
        for (EntryReader<?> reader : ServiceLoader.load(EntryReader.class, Serve.class.getClassLoader())) {
            readers.add(reader);
            keys.addAll(reader.fileKeys());
        }
        root.allow(keys);
        listen = root.find("listen").map(ListenKey::read);
        classes = new URLClassLoader(
                root.find("class-path")
                        .map(paths -> ClassPath.of(paths, folder).toArray(URL[]::new))
                        .orElse(new URL[0]),
                Serve.class.getClassLoader());
        try {
            for (YamlNode.Field field : root.get("deployments").fields()) entries.add(entry(field, root, folder));
        } catch (RuntimeException | Error e) {
            classes.close();
            throw e;
        }
    }

    @SuppressWarnings("unchecked") // the deployment is one of the reader's type
    private static <A> Entry entry(EntryReader<A> reader, YamlNode.Field field, YamlNode root, Path folder) {
        var options = (Deployment<A>) new DeploymentReader(reader.type(), folder)
                .leaving(reader.entryKeys())
                .read(field.key(), field.value());
        EntryReader.Entry<A> entry = reader.read(options, field.value(), root, folder);
        return new Entry(
                field.key().text(),
                field.key().checked(entry.deployment()::consistent),
                (deployment, mobula) -> entry.deploy().apply((Deployment<A>) deployment, mobula),
                field.value().find("token-secret"),
                entry.code());
    }

    private Entry entry(YamlNode.Field field, YamlNode root, Path folder) {
        for (EntryReader<?> reader : readers)
            if (reader.claims(field.value())) return entry(reader, field, root, folder);
        if (ServerEntries.claims(field.value())) return serverEntry(field, folder);
        boolean isReady = field.value().find("class").isEmpty()
                && field.value().find("model").isPresent();
        YamlNode name = field.value().get(isReady ? "model" : "class");
        try {
            Class<?> type = isReady ? ModelServer.class : Class.forName(name.text(), false, classes);
            Deployment<?> deployment = new DeploymentReader(type, folder).read(field.key(), field.value());
            var _ = name.checked(() -> NamedMethod.constructorOf(type));
            return new Entry(
                    field.key().text(),
                    deployment,
                    (ready, _) -> ready.deploy(),
                    field.value().find("token-secret"),
                    Optional.empty());
        } catch (ClassNotFoundException missing) {
            throw name.mistake("the class path has no class " + name.text());
        } catch (LinkageError broken) {
            throw name.mistake("the class cannot be loaded: " + broken);
        }
    }

    private static Entry serverEntry(YamlNode.Field field, Path folder) {
        Deployment<?> options = new DeploymentReader(Server.Running.class, folder)
                .leaving(ServerEntries.KEYS)
                .read(field.key(), field.value());
        Server server = ServerEntries.read(field.value());
        return new Entry(
                field.key().text(),
                field.key().checked(() -> options.withServer(server).consistent()),
                (ready, _) -> ready.deploy(),
                field.value().find("token-secret"),
                Optional.empty());
    }

    @Override
    public String hash(String name, Mobula mobula) {
        Entry entry = entries.get(names().indexOf(name));
        YamlNode node = root.get("deployments").get(name);
        var hash = new EntryHash(mobula);
        root.fields().stream()
                .filter(field -> !field.key().text().equals("deployments"))
                .forEach(field -> hash.addKeys(field.value()));
        hash.addKeys(node);
        entry.code.ifPresent(hash::addText);
        for (URL jar : classes.getURLs()) hash.addFiles(Path.of(URI.create(jar.toString())));
        Options options = entry.deployment.options();
        options.files.forEach(hash::addFiles);
        options.model.ifPresent(hash::addModel);
        entry.tokenSecret.ifPresent(hash::addSecret);
        listen.flatMap(ListenKey::tlsSecret).ifPresent(hash::addSecret);
        node.find("environment-secrets").ifPresent(all -> all.fields().forEach(field -> hash.addSecret(field.value())));
        return hash.toText();
    }

    /** The alias is no part of the hash, which is stored and must not depend on an answer of MLflow. */
    @Override
    public Optional<String> movedAlias(String name, long version, Mobula mobula) {
        Options options = entries.get(names().indexOf(name)).deployment.options();
        Optional<String> alias = options.model.filter(model -> DeployedModel.isInMlflow(model) && model.contains("@"));
        if (alias.isEmpty()) return Optional.empty();
        String now = DeployedModel.resolveInMlflow(alias.get(), options.mlflow);
        return Optional.ofNullable(ModelPins.kept(mobula, name).get(version))
                .filter(deployed -> !deployed.equals(now))
                .map(deployed -> "its model: " + deployed + " -> " + now);
    }

    @Override
    public List<String> names() {
        return entries.stream().map(Entry::name).toList();
    }

    /** Deploys these entries in the order of the file, and leaves them running. */
    @Override
    public void deploy(List<String> names, CommandProvider.Terminal terminal) {
        offerFolder(terminal);
        withClasses(() -> deployEntries(names, terminal.mobula(), terminal, Lifetime.KEPT));
    }

    /** Serves these entries until they are removed or the command is stopped. Needs no cluster. */
    void run(List<String> names, CommandProvider.Terminal terminal) {
        if (listen.isEmpty() && !terminal.hasCluster())
            throw new IllegalArgumentException(
                    "No client could reach the deployments. Add `listen: {port: 8000}` to the file");
        offerFolder(terminal);
        withClasses(() -> deployEntries(
                names, terminal.hasCluster() ? terminal.mobula() : terminal.embedded(), terminal, Lifetime.COMMAND));
    }

    private void offerFolder(CommandProvider.Terminal terminal) {
        readers.forEach(reader -> reader.neededFolder().ifPresent(terminal::offer));
    }

    private void withClasses(Runnable action) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(classes); // a new session sends this loader's class path to the nodes
        try {
            action.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private void deployEntries(
            List<String> names, Mobula mobula, CommandProvider.Terminal terminal, Lifetime lifetime) {
        PrintWriter out = terminal.out();
        List<Entry> withTokens = entries.stream()
                .filter(entry -> names.contains(entry.name))
                .map(entry -> withToken(entry, mobula))
                .toList();
        try (Serving serving = Serving.on(mobula)) {
            listen.ifPresent(key -> key.open(serving));
            for (Entry entry : withTokens) {
                Deployment<?> deployment =
                        entry.deployment.with(o -> o.entryHash = () -> Optional.of(hash(entry.name, mobula)));
                long version = entry.deploy
                        .apply(deployment.on(serving), mobula)
                        .status()
                        .targetVersion();
                // Not earlier, so that a first deploy that fails leaves no listener behind.
                if (lifetime == Lifetime.KEPT) serving.keep();
                terminal.recordChange("deploy", entry.name);
                String model = serving.pins().kept(entry.name).get(version);
                out.println("Deployed " + entry.name + ", version " + version
                        + (model == null ? "" : ", with model " + model) + ".");
                out.flush();
            }
            if (listen.isPresent()) out.println("Listener " + serving.uri());
            out.flush();
            if (lifetime == Lifetime.COMMAND) serving.await();
        }
    }

    private static Entry withToken(Entry entry, Mobula mobula) {
        return entry.tokenSecret
                .map(secret -> secret.checked(() -> new Entry(
                        entry.name,
                        entry.deployment.token(
                                mobula.secrets().read(secret.text()).reveal()),
                        entry.deploy,
                        Optional.empty(),
                        entry.code)))
                .orElse(entry);
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
