package io.mobula.run.mlflow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Reads and adds the versions of MLflow's registered models. The server itself must serve their files. Methods block. */
public record Registry(MlflowClient client) {
    public static final String SCHEME = "models:/";

    private static final Pattern REFERENCE = Pattern.compile("models:/([^/]+)(?:@([\\w-]+)|/(\\d{1,9}))");
    private static final String SERVED_PATH = "/api/2.0/mlflow-artifacts/artifacts/";
    private static final int MAX_DEPTH = 32;

    /** One version of a registered model. */
    public record Version(String model, int number) {
        public String reference() {
            return SCHEME + model + "/" + number;
        }
    }

    /** Throws {@code IllegalArgumentException} unless the text is {@code models:/NAME@ALIAS} or {@code models:/NAME/NUMBER}. */
    public static String modelOf(String reference) {
        return parse(reference).group(1);
    }

    private static Matcher parse(String reference) {
        Matcher parts = REFERENCE.matcher(reference);
        if (parts.matches()) return parts;
        throw new IllegalArgumentException(
                "'" + reference + "' names no version in MLflow. Write models:/NAME@ALIAS or models:/NAME/NUMBER");
    }

    public Version resolve(String reference) throws IOException {
        Matcher parts = parse(reference);
        String model = parts.group(1);
        if (parts.group(3) != null) return new Version(model, Integer.parseInt(parts.group(3)));
        JsonNode found = client.get("registered-models/alias", Map.of("name", model, "alias", parts.group(2)));
        return new Version(model, Integer.parseInt(client.text(found, "/model_version/version")));
    }

    /** Writes the files of a version into a folder, which it creates. Only the chosen entries of its top level are copied. */
    public void download(Version version, Path folder, Predicate<String> chosen) throws IOException {
        JsonNode found = client.get(
                "model-versions/get-download-uri",
                Map.of("name", version.model, "version", Integer.toString(version.number)));
        if (download(served(client.text(found, "/artifact_uri")), folder, chosen, 0) == 0)
            throw client.failure("has no files for " + version.reference() + ". Register a folder that has some");
    }

    /** Returns the number of files, and of entries that were left out. */
    private int download(String source, Path folder, Predicate<String> chosen, int depth) throws IOException {
        if (depth > MAX_DEPTH) throw client.failure("lists more than " + MAX_DEPTH + " folders within each other");
        Files.createDirectories(folder);
        int count = 0;
        for (JsonNode entry : client.list(source)) {
            String name = client.text(entry, "/path");
            if (name.matches("(?s)\\.{0,2}|.*[/\\\\\\x00].*"))
                throw client.failure("lists '" + name + "', which cannot be the name of a file");
            if (!chosen.test(name)) {
                count++;
            } else if (entry.path("is_dir").asBoolean(false)) {
                count += download(source + "/" + name, folder.resolve(name), _ -> true, depth + 1);
            } else {
                client.download(source + "/" + name, entry.path("file_size").asLong(0), folder.resolve(name));
                count++;
            }
        }
        return count;
    }

    /** The version of a model that was added with this {@link Experiment#key}. */
    public Optional<Version> find(String model, String key) throws IOException {
        JsonNode found =
                client.get("model-versions/search", Map.of("filter", "tags.`" + Experiment.KEY + "` = '" + key + "'"));
        for (JsonNode version : found.path("model_versions"))
            if (version.path("name").asString("").equals(model))
                return Optional.of(new Version(model, Integer.parseInt(client.text(version, "/version"))));
        return Optional.empty();
    }

    /** Uploads files as the folder {@code model} of a run, and then registers it. So a crash leaves no version without its files. */
    public Version add(String model, String run, Map<String, Path> files, Map<String, String> tags) throws IOException {
        String source = client.text(client.get("runs/get", Map.of("run_id", run)), "/run/info/artifact_uri") + "/model";
        for (var file : files.entrySet()) client.upload(file.getValue(), served(source) + "/" + file.getKey());
        if (client.find("registered-models/get", Map.of("name", model)).isEmpty())
            client.post("registered-models/create", Map.of("name", model));
        List<Map<String, String>> pairs = Experiment.pairs(tags);
        JsonNode added = client.post(
                "model-versions/create", Map.of("name", model, "source", source, "run_id", run, "tags", pairs));
        return new Version(model, Integer.parseInt(client.text(added, "/model_version/version")));
    }

    public void setAlias(Version version, String alias) throws IOException {
        client.post(
                "registered-models/alias",
                Map.of("name", version.model, "alias", alias, "version", Integer.toString(version.number)));
    }

    /** The path of a location among the files of this server. A host in the location is never contacted. */
    private String served(String location) throws IOException {
        if (location.startsWith("mlflow-artifacts:"))
            return location.replaceFirst("^mlflow-artifacts:(//[^/]*)?/+", "").replaceFirst("/+$", "");
        if (location.startsWith("http") && location.contains(SERVED_PATH))
            return location.substring(location.indexOf(SERVED_PATH) + SERVED_PATH.length());
        throw client.failure(
                "keeps these files in " + location
                        + ", and does not serve them. Use an experiment of a server with --serve-artifacts, or move the files with MLflow's own client");
    }
}
