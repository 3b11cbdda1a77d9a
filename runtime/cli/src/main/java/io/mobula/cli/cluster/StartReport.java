package io.mobula.cli.cluster;

import io.mobula.api.spi.AtomicFile;
import io.mobula.discovery.ClusterFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The messages of a supervisor for the command that has started it in the background. The supervisor also prints them
 * into its log.
 *
 * @param progress the lines that say how far the start is, the oldest first
 * @param failure the cause and the remedy, if the supervisor has failed for a known reason
 */
record StartReport(List<String> warnings, List<String> progress, Optional<String> failure) {
    static final StartReport EMPTY = new StartReport(List.of(), List.of(), Optional.empty());

    StartReport withWarning(String line) {
        return new StartReport(Stream.concat(warnings.stream(), Stream.of(line)).toList(), progress, failure);
    }

    StartReport withProgress(String line) {
        return new StartReport(
                warnings, Stream.concat(progress.stream(), Stream.of(line)).toList(), failure);
    }

    StartReport withFailure(String message) {
        return new StartReport(warnings, progress, Optional.of(message));
    }

    /** Replaces the report of the folder in one step. */
    void write(ClusterFolder folder) throws IOException {
        ClusterFiles.createPrivateFolder(folder.logs());
        AtomicFile.at(file(folder)).write(JsonMapper.shared().writeValueAsString(this) + "\n");
    }

    static void delete(ClusterFolder folder) throws IOException {
        Files.deleteIfExists(file(folder));
    }

    /** An empty report if the supervisor has written none, or it cannot be read. */
    static StartReport read(ClusterFolder folder) {
        try {
            String json = Files.readString(file(folder));
            return JsonMapper.shared().readValue(json, StartReport.class);
        } catch (IOException | JacksonException missing) {
            return EMPTY;
        }
    }

    private static Path file(ClusterFolder folder) {
        return folder.logs().resolve("start.json");
    }
}
