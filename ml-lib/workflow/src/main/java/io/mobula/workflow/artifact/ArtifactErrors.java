package io.mobula.workflow.artifact;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ShellWords;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.ArtifactUse.Origin;
import io.mobula.run.log.RunHistory;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.ArtifactStatus;
import java.io.IOException;
import java.util.Optional;

/** The messages for an artifact that cannot be read. They name the command that makes it again. */
public final class ArtifactErrors {

    private ArtifactErrors() {}

    public static String missing(Artifact<?> artifact, boolean isInFolder) {
        boolean onCluster = ArtifactTracker.find()
                .filter(step -> !step.values().storage().isEmbedded())
                .isPresent();
        String cause = onCluster && isInFolder
                ? "does not exist on this machine. If the cluster has several, they must all share that folder"
                : "does not exist";
        return message(artifact, "missing", cause);
    }

    public static String damaged(Artifact<?> artifact) {
        return message(artifact, "damaged", "has changed since it was saved");
    }

    private static String message(Artifact<?> artifact, String state, String cause) {
        String message = "Artifact %s is %s: %s %s. %s"
                .formatted(artifact.name(), state, artifact.location(), cause, remedy(artifact));
        return PrintableText.of(message);
    }

    private static String remedy(Artifact<?> artifact) {
        Origin origin = origin(artifact);
        Optional<ArtifactTracker> reader = ArtifactTracker.find();
        if (reader.isPresent()) {
            var runs = new RunStore(RecordJournal.of(reader.get().values().storage()));
            String run = reader.get().step().run();
            // The step of this run comes first: with a cached result, the store names the step of an earlier run.
            for (ArtifactStatus saved : new ArtifactLineage(runs).artifacts(run).reversed())
                if (saved.location().equals(artifact.location())) origin = new Origin(run, saved.step());
            if (!origin.equals(Origin.UNKNOWN) && runs.find(origin.run()).isEmpty())
                return "Step %s of the deleted run %s has saved it. Restore the file, or run that workflow again"
                        .formatted(origin.step(), origin.run());
            origin = repeatable(origin, runs);
        }
        if (origin.equals(Origin.UNKNOWN))
            return "Restore the file or save it again. If a run has saved it, `mobula runs artifacts RUN` names the step, and `mobula runs retry RUN --from STEP` repeats that";
        return "Step %s makes it again: `mobula runs retry %s --from %s`"
                .formatted(origin.step(), origin.run(), ShellWords.quoteIfNeeded(origin.step()));
    }

    private static Origin origin(Artifact<?> artifact) {
        try {
            return ArtifactLineage.origin(artifact);
        } catch (IOException unreadable) {
            return Origin.UNKNOWN;
        }
    }

    /** A step in a finished round can run again only with its loop. */
    private static Origin repeatable(Origin origin, RunStore runs) {
        if (origin.equals(Origin.UNKNOWN)) return origin;
        RunHistory history = runs.history(origin.run(), runs.commands(origin.run()));
        String path = origin.step();
        while (history.isInFinishedRound(path)) path = path.substring(0, path.lastIndexOf('['));
        return new Origin(origin.run(), path);
    }
}
