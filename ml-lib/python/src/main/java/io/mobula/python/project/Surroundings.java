package io.mobula.python.project;

import io.mobula.workflow.folder.UploadDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The folders around a project, up to the top of its Git repository or of its upload. An upload lacks the repository, so
 * {@code mobula._client.archive} describes it in a folder that is not part of the project.
 *
 * @param folders the nearest first; an upload ends with that description
 * @param ignored the ignored paths that the upload lacks, as in {@link IgnoredList}
 */
record Surroundings(List<Path> folders, List<String> ignored) {
    static Surroundings of(Path project, Map<String, String> variables) throws IOException {
        // A repository around the folder of a node has nothing to do with the code that the node gets.
        boolean isUpload = variables.containsKey("MOBULA_UPLOAD");
        var folders = new ArrayList<Path>();
        for (Path folder = project; folder != null; folder = folder.getParent()) {
            if (!folder.equals(project)) folders.add(folder);
            Path description = folder.resolve(UploadDescription.FOLDER);
            if (Files.isDirectory(description)) {
                folders.add(description);
                return new Surroundings(folders, ignoredIn(project, folder));
            }
            if (!isUpload && Files.exists(folder.resolve(".git"))) return new Surroundings(folders, List.of());
        }
        return new Surroundings(List.of(), List.of());
    }

    private static List<String> ignoredIn(Path project, Path upload) throws IOException {
        String prefix = project.equals(upload) ? "" : upload.relativize(project) + "/";
        return UploadDescription.ignored(upload).stream()
                .filter(path -> path.startsWith(prefix) && path.length() > prefix.length())
                .map(path -> path.substring(prefix.length()))
                .toList();
    }

    /** The nearest file that names packages. */
    Optional<Path> requirements() throws IOException {
        for (Path folder : folders) {
            Optional<Path> file = Requirements.fileIn(folder);
            if (file.isPresent()) return file;
        }
        return Optional.empty();
    }
}
