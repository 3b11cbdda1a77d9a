package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.ThisProgram;
import io.mobula.run.log.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * The files that are too large for the archive of a project from a folder. They travel as the files of the program that has
 * packed it. Lasting work stores this record, so its names stay.
 *
 * @param folder the project on that program's machine
 */
record LargeFiles(String folder, List<ProjectLayout.DataFile> files) {
    /** Differs for each upload. {@code mobula._worker.folders} also names it. */
    static final String FILE = ".mobula-large.json";

    /** Stands for the files in the version of the project. */
    static final String HASHES = ".mobula-large.sha256";

    /** Offers the files to the nodes, and returns the entries that the archive has in their place. */
    static Map<String, Archive.File> offer(Path project, SortedMap<String, Path> large) throws IOException {
        var entries = new HashMap<String, Archive.File>();
        var files = new ArrayList<ProjectLayout.DataFile>();
        var hashes = new StringBuilder();
        for (var file : large.entrySet()) {
            String name = file.getKey();
            files.add(
                    ProjectLayout.DataFile.of(name, Files.readAttributes(file.getValue(), BasicFileAttributes.class)));
            hashes.append(Digests.sha256Hex(file.getValue()))
                    .append("  ")
                    .append(name)
                    .append('\n');
            if (name.contains("/")) entries.put(name.substring(0, name.lastIndexOf('/') + 1), Archive.FOLDER);
        }
        var list = new LargeFiles(project.toRealPath().toString(), files);
        ThisProgram.setProperty(ThisProgram.NEEDED_FOLDER, list.folder);
        entries.put(FILE, new Archive.File(JsonMapper.shared().writeValueAsBytes(list), false));
        entries.put(HASHES, new Archive.File(hashes.toString().getBytes(UTF_8), false));
        return entries;
    }

    /** The files that an unpacked archive lacks. */
    static ProjectData of(Path copy) throws IOException {
        if (!Files.exists(copy.resolve(FILE))) return ProjectData.NONE;
        LargeFiles list = JsonMapper.shared().readValue(Files.readAllBytes(copy.resolve(FILE)), LargeFiles.class);
        Path original = Path.of(list.folder);
        Path here = Providers.get()
                .programFiles()
                .flatMap(ProgramFiles::copy)
                .flatMap(own -> own.find(original))
                .orElse(original);
        return new ProjectData(Optional.of(here), list.files, List.of());
    }
}
