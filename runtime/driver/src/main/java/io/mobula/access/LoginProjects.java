package io.mobula.access;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Transaction;
import java.util.HashSet;
import java.util.Set;

/**
 * The projects that the setting {@code login.roles} names, with an empty stream for each. Commands cannot read the
 * settings of nodes, so each control node records these when it starts. Methods block.
 */
public record LoginProjects(Journal journal) {
    private static final String FOLDER = "access/login-projects/";

    public boolean contains(ProjectName project) {
        return journal.find(FOLDER + project).isPresent();
    }

    /** Writes only a difference, so a cluster that needs no journal gets none. */
    public void record(Set<String> projects) {
        var change = new Transaction();
        var missing = new HashSet<>(projects);
        for (Journal.Stream stream : journal.listAll(FOLDER))
            if (!missing.remove(stream.name().substring(FOLDER.length()))) change.delete(stream.name());
        missing.forEach(project -> change.setHeader(FOLDER + project, new byte[0]));
        if (!change.parts().isEmpty()) {
            var _ = journal.write(change).join();
        }
    }
}
