package io.mobula.workflow.artifact;

import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.ArtifactUse.Origin;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunHistory;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.StepHistory;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.ArtifactStatus;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads from the journal which artifacts the steps of runs have saved and read. It reads each run once. */
public final class ArtifactLineage {
    private final RunStore store;
    private final Map<String, Map<Artifact.Input, ArtifactStatus>> runs = new HashMap<>();

    public ArtifactLineage(RunStore store) {
        this.store = store;
    }

    public List<ArtifactStatus> artifacts(String run) {
        return List.copyOf(ofRun(run).values());
    }

    /** The artifact and its ancestors, the nearest first. */
    public List<ArtifactStatus> lineage(ArtifactStatus artifact) {
        var found = new LinkedHashMap<>(Map.of(asInput(artifact), artifact));
        for (var open = new ArrayDeque<>(artifact.inputs()); !open.isEmpty(); ) {
            ArtifactStatus next = resolve(open.remove());
            if (found.putIfAbsent(asInput(next), next) == null) open.addAll(next.inputs());
        }
        return List.copyOf(found.values());
    }

    /** Finds the record of an input. If its run no longer has it, the result lists no inputs. */
    public ArtifactStatus resolve(Artifact.Input input) {
        return Optional.ofNullable(ofRun(input.run()).get(input)).orElseGet(() -> status(input, false, List.of()));
    }

    private Map<Artifact.Input, ArtifactStatus> ofRun(String run) {
        return runs.computeIfAbsent(run, _ -> run.isEmpty() || store.find(run).isEmpty() ? Map.of() : read(run));
    }

    private Map<Artifact.Input, ArtifactStatus> read(String run) {
        var history = new RunHistory();
        var uses = new LinkedHashMap<String, Set<ArtifactUse>>();
        store.events(run, 0, event -> {
            history.add(event);
            if (event instanceof RunEvent.Began) uses.remove(event.path());
            if (event instanceof RunEvent.Used(String path, ArtifactUse use))
                uses.computeIfAbsent(path, _ -> new LinkedHashSet<>()).add(use);
        });
        history.discard(store.commands(run).restarts());

        var artifacts = new LinkedHashMap<Artifact.Input, ArtifactStatus>();
        // The step of this run that has saved an artifact. The store names only the latest one of all runs.
        var savers = new HashMap<List<String>, Origin>();
        uses.forEach((path, ofStep) -> {
            RunEvent end = history.take(path).map(StepHistory::last).orElse(null);
            if (!(end instanceof RunEvent.Succeeded || end instanceof RunEvent.Failed)) return;
            boolean isCached = end instanceof RunEvent.Succeeded success && success.cached();
            var inputs = new LinkedHashSet<Artifact.Input>();
            var saved = new ArrayList<ArtifactUse>();
            for (ArtifactUse use : ofStep) {
                Origin origin = savers.getOrDefault(identity(use), use.origin());
                if (!use.isRead()) saved.add(use);
                else if (!origin.equals(new Origin(run, path))) inputs.add(input(use, origin));
            }
            List<Artifact.Input> shared = List.copyOf(inputs);
            for (ArtifactUse use : saved) {
                var own = input(use, new Origin(run, path));
                artifacts.put(own, status(own, isCached, shared));
                savers.put(identity(use), new Origin(run, path));
            }
        });
        return artifacts;
    }

    private static List<String> identity(ArtifactUse use) {
        return List.of(use.name(), use.location());
    }

    private static ArtifactStatus status(Artifact.Input of, boolean cached, List<Artifact.Input> inputs) {
        return new ArtifactStatus(
                of.name(), of.sha256(), of.sizeBytes(), of.location(), of.run(), of.step(), cached, inputs);
    }

    /** An artifact that a step has used, as the input of another one. */
    public static Artifact.Input input(ArtifactUse use, Origin origin) {
        return new Artifact.Input(
                use.name(), use.sha256(), use.sizeBytes(), use.location(), origin.run(), origin.step());
    }

    public static Artifact.Input asInput(ArtifactStatus of) {
        return new Artifact.Input(of.name(), of.sha256(), of.sizeBytes(), of.location(), of.run(), of.step());
    }

    /** The step that the store names as the producer of an artifact. */
    public static Origin origin(Artifact<?> artifact) throws IOException {
        return artifact.producer()
                .map(producer -> new Origin(producer.run(), producer.step()))
                .orElse(Origin.UNKNOWN);
    }
}
