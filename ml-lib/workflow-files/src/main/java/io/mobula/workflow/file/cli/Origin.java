package io.mobula.workflow.file.cli;

import io.mobula.run.log.Claim;
import io.mobula.workflow.file.folder.Manifest;
import io.mobula.workflow.file.folder.Places;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * The source that wants a definition, and the {@linkplain Places place} of its file.
 */
record Origin(String source, String file) {
    static Origin of(String source, Path path) {
        Path folder = Places.real(path.toAbsolutePath().resolveSibling(""));
        return new Origin(source, Places.below(Places.of(folder), Objects.requireNonNull(path.getFileName())));
    }

    /** A source without a name is only a folder, so the same file may also come with a folder above or below it. */
    boolean owns(Claim claim) {
        return claim.source().equals(source)
                || (!claim.isNamed() && claim.file().equals(Optional.of(file)));
    }

    /** The claim after an apply. A file that is applied alone stays with the folder above it, so that a prune finds it. */
    Claim claim(Optional<Claim> before) {
        String owner = before.filter(this::owns)
                .map(Claim::source)
                .filter(outer -> source.startsWith(outer + "/"))
                .orElse(source);
        return new Claim(owner, Optional.of(file));
    }

    /** The line of a plan for a definition that exists, if it gets another owner. */
    Optional<String> changeOfOwner(Optional<Claim> owner) {
        Optional<String> before = owner.map(Claim::source);
        String after = claim(owner).source();
        return before.equals(Optional.of(after))
                ? Optional.empty()
                : Optional.of("~ the source: " + before.orElse("none") + " -> " + after);
    }

    /** The message if this source may not replace a definition. */
    String refusal(String title, Optional<Claim> owner) {
        if (owner.isEmpty())
            return "The %s exists, and no source owns it: a program or another command has made it. To replace it and give it to the source '%s', add --take-over"
                    .formatted(title, source);
        return "The %s belongs to the source '%s', and this file is of '%s'. Choose another name or project, or replace it with --take-over. If both are the same source, name it in a %s"
                .formatted(title, owner.get().source(), source, Manifest.FILE);
    }
}
