package io.mobula.run.exec;

import io.mobula.api.Mobula;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A value that stands for files, such as a table or a Python project. Saved sweeps and training runs compare them. */
public interface CapturedFiles {
    /** For each file a text that changes with its contents. The key names it in messages, such as "the file a.csv". */
    Map<String, String> fileVersions(Mobula mobula) throws IOException;

    /** The versions that release {@code bab90e384} has stored for these files, if they had another form. */
    default Optional<Map<String, String>> earlierFileVersions() {
        return Optional.empty();
    }

    /** Further files and folders, which count by the rule for a captured path. */
    default List<String> namedPaths() {
        return List.of();
    }

    /** The part of this value that counts beside its files. */
    default Object withoutFiles() {
        return this;
    }
}
