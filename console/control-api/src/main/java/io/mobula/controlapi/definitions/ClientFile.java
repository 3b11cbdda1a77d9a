package io.mobula.controlapi.definitions;

import io.mobula.controlapi.operation.ApiJson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** The definition that the Python client writes as JSON for a sweep, a training run or a deployment. Users never see this file. */
final class ClientFile {
    private static final String PATH = "mobula-client.yaml";
    private static final int MAX_BYTES = 256 << 10;

    private ClientFile() {}

    /** The name of the workflow or the deployment. Empty for any other file, and for one that is too large or no JSON. */
    static Optional<String> definedName(Path upload, String file) throws IOException {
        if (!file.equals(PATH)) return Optional.empty();
        try (var zip = new ZipFile(upload.toFile())) {
            ZipEntry entry = zip.getEntry(PATH);
            if (entry == null) return Optional.empty();
            try (InputStream text = zip.getInputStream(entry)) {
                JsonNode root = ApiJson.MAPPER.readTree(text.readNBytes(MAX_BYTES));
                return root.path("deployments").propertyNames().stream()
                        .findFirst()
                        .or(root.path("name")::stringValueOpt);
            }
        } catch (JacksonException unreadable) {
            return Optional.empty(); // the job reports the mistakes in the file
        }
    }
}
