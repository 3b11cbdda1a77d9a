package io.mobula.python.flow;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.python.PythonValue;
import io.mobula.python.serve.ModelValue;
import io.mobula.python.serve.PythonEntries;
import io.mobula.run.host.ProcessGroup;
import io.mobula.serve.Serve;
import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.workflow.spi.DeploymentFiles;
import io.mobula.yaml.Mistake;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.TreeMap;

/** Does the work of {@code w.deploy} and {@code mobula.deploy}: it deploys a file of deployments from a copy of the project. */
record DeployStep(FlowEntry entry) {
    private static final String USUAL_LISTENER = "\"listen\": {\"port\": 8000},";

    Map<String, Object> run(Mobula mobula) throws IOException, InterruptedException {
        DeploymentFiles files = ServiceLoader.load(DeploymentFiles.class, Serve.class.getClassLoader())
                .findFirst()
                .orElseThrow();
        try (var scratch = ProcessGroup.open()) { // its folder is deleted even if this JVM is killed
            Path file = write(scratch.folder().resolve("work"), mobula);
            try (var opened =
                    ScopedValue.where(PythonEntries.PROJECT, entry.source()).call(() -> files.open(file))) {
                opened.deploy(opened.names(), new StepTerminal(mobula));
            }
        } catch (Mistake mistake) {
            throw entry.refusal(List.of(mistake));
        }
        return new TreeMap<>(Map.<String, Object>of(
                "version", Objects.requireNonNull(files.versions(mobula).get(entry.name())),
                "url", listeners(mobula).getLast().uri().replaceFirst("/$", "")));
    }

    private Path write(Path folder, Mobula mobula) throws IOException, InterruptedException {
        entry.source().unpackTo(folder).linkInto(folder);
        if (entry.inputs().get("model") instanceof PythonValue model) ModelValue.write(model, folder);
        boolean hasListener = entry.parse().has("listen") || !listeners(mobula).isEmpty();
        String text =
                hasListener ? entry.text() : "{" + USUAL_LISTENER + entry.text().substring(1);
        return Files.writeString(folder.resolve(".mobula-deployment.yaml"), text);
    }

    private static List<ServeMonitor.Address> listeners(Mobula mobula) {
        return new ServeMonitor(mobula.withNamespace(Serve.NAMESPACE)).listeners();
    }

    /** Prints into the log of the step, or the output of the program. */
    private record StepTerminal(Mobula mobula) implements CommandProvider.Terminal {
        @Override
        public PrintWriter out() {
            return new PrintWriter(System.out, true, System.out.charset());
        }

        @Override
        public PrintWriter err() {
            return out();
        }

        @Override
        public void table(List<String> titles, List<List<String>> rows) {
            throw new UnsupportedOperationException("A deploy prints no table");
        }
    }
}
