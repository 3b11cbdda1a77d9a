package io.mobula.python.serve;

import io.mobula.python.PythonModel;
import io.mobula.python.project.ProjectKey;
import io.mobula.python.project.ProjectSource;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.run.mlflow.Registry;
import io.mobula.serve.Deployment;
import io.mobula.serve.Handle;
import io.mobula.workflow.Mlflow;
import io.mobula.workflow.folder.LocalFiles;
import io.mobula.yaml.YamlNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry with {@code python: mlflow}. MLflow's own library runs the model, in an environment that is built from the
 * model's requirements.
 *
 * @param local the folder of the model; empty if it is in the registry
 * @param interpreter replaces that environment
 */
record MlflowEntry(YamlNode entry, Optional<Path> local, Optional<String> interpreter, List<PythonRoute> routes) {
    static final String WORD = "mlflow";
    static final PythonRoute USUAL_ROUTE = new PythonRoute("POST", "/invocations", PythonRoute.Style.SINGLE, "predict");

    private static final String TARGET = "mobula._worker.mlflow_model:Model";
    private static final String REQUIREMENTS = "requirements.txt";
    private static final String PYTHON = "python_env.yaml";
    private static final List<String> FILES = List.of("MLmodel", REQUIREMENTS, "constraints.txt", PYTHON);
    private static final Pattern VERSION = Pattern.compile("(?m)^python: *['\"]?(\\d+\\.\\d+)");

    MlflowEntry {
        YamlNode model = entry.get("model");
        if (local.isEmpty() && !model.text().startsWith(Registry.SCHEME))
            throw model.mistake(
                    "\"python: mlflow\" needs a model such as models:/NAME@ALIAS, or a folder such as ./model");
        if (entry.has("with")) throw entry.get("with").mistake("\"python: mlflow\" takes no arguments");
    }

    Handle<PythonModel> deploy(Deployment<PythonModel> deployment) {
        try {
            Path project = Files.createTempDirectory("mobula-model-");
            try {
                Deployment<PythonModel> resolved = deployment;
                if (local.isPresent()) copy(local.get(), project);
                else resolved = deployment.model(download(project));
                return ReplicaPlan.of(source(project), TARGET, Map.of(), local, routes)
                        .deploy(resolved);
            } finally {
                LocalFiles.delete(project);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "Model " + entry.get("model").text() + " cannot be deployed. " + failure.getMessage(), failure);
        }
    }

    private static void copy(Path model, Path project) throws IOException {
        for (String name : FILES)
            if (Files.exists(model.resolve(name))) Files.copy(model.resolve(name), project.resolve(name));
    }

    /** Returns the reference with its number, so that the requirements and the model are of one version. */
    private String download(Path project) throws IOException {
        String server = entry.find("mlflow")
                .map(YamlNode::text)
                .orElseGet(() -> Mlflow.fromEnvironment().toString());
        try (var client = new MlflowClient(URI.create(server), System.getenv())) {
            var registry = new Registry(client);
            Registry.Version version = registry.resolve(entry.get("model").text());
            registry.download(version, project, FILES::contains);
            return version.reference();
        }
    }

    private ProjectSource source(Path project) throws IOException {
        if (Files.notExists(project.resolve("MLmodel")))
            throw new IOException(
                    "It has no file MLmodel, so MLflow cannot load it. Name a class of your own under \"python\"");
        if (interpreter.isEmpty() && Files.notExists(project.resolve(REQUIREMENTS)))
            throw new IOException("It has no " + REQUIREMENTS + ". Name an interpreter that has its packages");
        if (Files.exists(project.resolve(PYTHON))) {
            Matcher version = VERSION.matcher(Files.readString(project.resolve(PYTHON)));
            if (version.find()) Files.writeString(project.resolve(".python-version"), version.group(1));
        }
        return new ProjectKey(".", interpreter, List.of()).load(project);
    }
}
