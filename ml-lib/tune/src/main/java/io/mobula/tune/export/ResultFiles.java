package io.mobula.tune.export;

import io.mobula.api.spi.AtomicFile;
import io.mobula.run.progress.RecordFields;
import io.mobula.tune.Result;
import io.mobula.tune.progress.Csv;
import io.mobula.tune.progress.TrialRow;
import io.mobula.tune.rank.TrialRanking;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Writes the results of a sweep to CSV and JSON files. */
public final class ResultFiles {
    private ResultFiles() {}

    public static <C, M> void csv(List<Result<C, M>> results, Path file) throws IOException {
        write(file, Csv.of(results.stream().map(ResultFiles::row).toList()));
    }

    private static <C, M> Map<String, Object> row(Result<C, M> result) {
        Map<String, Object> row = facts(result);
        RecordFields.of(result.config()).forEach((name, value) -> row.put(TrialRow.CONFIG + name, value));
        if (!result.reports().isEmpty()) {
            RecordFields.of(result.last()).forEach((name, value) -> row.put(TrialRow.METRICS + name, value));
        }
        return row;
    }

    private static <C, M> Map<String, Object> facts(Result<C, M> result) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("trial", result.id());
        facts.put("status", result.status().name());
        facts.put("iterations", result.reports().size());
        result.value().ifPresent(value -> facts.put("value", value));
        facts.put("attempts", result.attempts());
        facts.put("nodes", String.join(" ", result.nodes()));
        facts.put("seconds", result.computed().toNanos() / 1e9);
        facts.put("cause", result.cause());
        return facts;
    }

    public static <C, M> void json(String sweep, TrialRanking<M> ranking, List<Result<C, M>> results, Path file)
            throws IOException {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("sweep", sweep);
        document.put("direction", ranking.first().maximizes() ? "MAXIMIZE" : "MINIMIZE");
        ranking.best(results).ifPresent(best -> document.put("best", best.id()));
        document.put("trials", results.stream().map(ResultFiles::tree).toList());
        try {
            write(file, new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n");
        } catch (JacksonException e) {
            throw new IOException("The results of sweep " + sweep + " could not be written as JSON: " + e, e);
        }
    }

    private static <C, M> Map<String, Object> tree(Result<C, M> result) {
        Map<String, Object> tree = facts(result);
        tree.put("config", plain(RecordFields.of(result.config())));
        tree.put(
                "reports",
                result.reports().stream()
                        .map(metrics -> plain(RecordFields.of(metrics)))
                        .toList());
        return tree;
    }

    /** Converts all values except numbers and booleans to text, so that the JSON library does not read the fields of user classes. */
    private static Map<String, Object> plain(Map<String, Object> values) {
        Map<String, Object> plain = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            boolean known = value instanceof Number || value instanceof Boolean;
            plain.put(name, known ? value : String.valueOf(value));
        });
        return plain;
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a new file and moves it to its place, so that the file always has either the old or the new content, even if the program ends during the write. */
    public static void write(Path file, byte[] content) throws IOException {
        boolean replaceable =
                !Files.exists(file) || Files.isRegularFile(file); // pipes and devices are written directly
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        try {
            if (replaceable) {
                if (Files.notExists(target.getParent())) Files.createDirectories(target.getParent());
                AtomicFile.shared(target).write(out -> out.write(content));
            } else Files.write(file, content);
        } catch (AccessDeniedException e) {
            if (!Files.exists(file)) throw e;
            // No new file may be created in this folder, but the existing one may be changed.
            Files.write(file, content);
        }
    }
}
