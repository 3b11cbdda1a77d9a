package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.Providers;
import io.mobula.run.log.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;

/**
 * The files that are too large for the archive of a named project. They travel as the files of the program that has
 * packed it. Lasting work stores this record, so its names stay.
 *
 * @param folder the project on that program's machine
 */
record LargeFiles(String folder, List<ProjectLayout.DataFile> files) {
    /** Differs for each upload. {@code mobula._worker.folders} also names it. */
    static final String FILE = ".mobula-large.json";

    /** Stands for the files in the version of the project. */
    static final String HASHES = ".mobula-large.sha256";

    /** The entries that the archive has in place of the files. */
    static Map<String, Archive.File> entries(Path project, List<ProjectLayout.DataFile> large, Consumer<String> notes)
            throws IOException {
        notes.accept(PrintableText.of(
                "The project's large files, such as " + large.getLast().path()
                        + ", are not saved with the work. Leave them unchanged while it runs, and name unused ones in "
                        + IgnoreRules.OWN_FILE));
        var entries = new HashMap<String, Archive.File>();
        var hashes = new StringBuilder();
        for (String name :
                large.stream().map(ProjectLayout.DataFile::path).sorted().toList()) {
            hashes.append(Digests.sha256Hex(project.resolve(name)) + "  " + name + "\n");
            if (name.contains("/")) entries.put(name.substring(0, name.lastIndexOf('/') + 1), Archive.FOLDER);
        }
        var list = new LargeFiles(project.toRealPath().toString(), large);
        entries.put(FILE, new Archive.File(JsonMapper.shared().writeValueAsBytes(list), false));
        entries.put(HASHES, new Archive.File(hashes.toString().getBytes(UTF_8), false));
        return entries;
    }

    static LargeFiles read(byte[] file) {
        return JsonMapper.shared().readValue(file, LargeFiles.class);
    }

    /** The files that an unpacked archive lacks. */
    static ProjectData of(Path copy) throws IOException {
        if (!Files.exists(copy.resolve(FILE))) return ProjectData.NONE;
        LargeFiles list = read(Files.readAllBytes(copy.resolve(FILE)));
        Path original = Path.of(list.folder);
        Path here = Providers.get()
                .programFiles()
                .flatMap(ProgramFiles::copy)
                .flatMap(own -> own.find(original))
                .orElse(original);
        return new ProjectData(Optional.of(here), list.files, List.of());
    }
}
