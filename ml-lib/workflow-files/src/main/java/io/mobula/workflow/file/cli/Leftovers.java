package io.mobula.workflow.file.cli;

import io.mobula.api.spi.ProjectName;
import io.mobula.run.log.Claim;
import io.mobula.workflow.file.folder.Places;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds the definitions that a source has applied and that its folder no longer has, and refuses doubtful prunes. */
record Leftovers(Plan plan, SourceFolder folder, Map<Claim.Kind, SortedMap<String, Claim>> claims) {
    record Leftover(Claim.Kind kind, String name, Claim claim) {
        String title() {
            return kind.word() + " " + name;
        }
    }

    /** Call it when the plan has the definitions of all folders. */
    List<Leftover> find() {
        return owned().filter(one -> !plan.defines(one.title())).toList();
    }

    /** For a plan without a prune. */
    void warn(ProjectName project) throws IOException {
        var titles = new ArrayList<String>();
        for (Leftover one : find())
            folder.traceOf(one.kind, one.name, one.claim)
                    .ifPresentOrElse(
                            file -> plan.warn("Project %s: the %s is not updated, because %s."
                                    .formatted(project, one.title(), doubt(file))),
                            () -> titles.add(one.title()));
        if (!titles.isEmpty())
            plan.warn("Project %s: these have no file any more, and --prune removes them: %s."
                    .formatted(project, String.join(", ", titles)));
    }

    void checkPrune() throws IOException {
        List<Leftover> all = find();
        if (!all.isEmpty() && all.size() == owned().count())
            plan.refuse(
                    "--prune would remove all that the source '%s' owns, such as the %s, so %s may be the wrong folder. If it is right, apply it once without --prune, or use `mobula runs unregister` and `mobula serve remove`"
                            .formatted(
                                    folder.source(),
                                    all.getFirst().title(),
                                    Places.shown(folder.manifest().folder())));
        for (Leftover one : all)
            folder.traceOf(one.kind, one.name, one.claim)
                    .ifPresent(file -> plan.refuse("--prune would remove the " + one.title() + ", but " + doubt(file)));
    }

    private String doubt(Path file) {
        return "%s looks like its file and is not applied. Correct or delete that file, or name it under \"workflows\" or \"exclude\" in %s"
                .formatted(Places.shown(file), folder.manifest());
    }

    /** The definitions that files of the source have claimed. Those of its programs are left out. */
    private Stream<Leftover> owned() {
        return Stream.of(Claim.Kind.values())
                .flatMap(kind -> Objects.requireNonNull(claims.get(kind)).entrySet().stream()
                        .map(one -> new Leftover(kind, one.getKey(), one.getValue())))
                .filter(one -> one.claim.source().equals(folder.source())
                        && one.claim.file().isPresent());
    }
}
