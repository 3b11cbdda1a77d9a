package io.mobula.workflow.io;

import io.mobula.api.spi.PrintableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the metrics that a program has written into the folder of its model. */
public final class MetricsFile {
    private static final String NAME = "metrics.json";
    private static final String FORM = ". It must be one JSON object of numbers, such as {\"auc\": 0.71}";

    private MetricsFile() {}

    /** Empty if the folder has no such file. */
    public static Map<String, Double> read(Path folder) throws IOException {
        var metrics = new TreeMap<String, Double>();
        Path file = folder.resolve(NAME);
        if (Files.notExists(file)) return metrics;
        JsonNode all;
        try {
            all = JsonMapper.shared().readTree(file);
        } catch (JacksonException wrong) {
            throw new IOException(NAME + " cannot be read: " + wrong.getOriginalMessage() + FORM, wrong);
        }
        if (!all.isObject()) throw new IOException(NAME + " has no object" + FORM);
        for (Map.Entry<String, JsonNode> metric : all.properties()) {
            if (!metric.getValue().isNumber())
                throw new IOException(NAME + " has no number for '" + PrintableText.of(metric.getKey()) + "'" + FORM);
            metrics.put(metric.getKey(), metric.getValue().numberValue().doubleValue());
        }
        return metrics;
    }
}
