package io.mobula.controlapi;

import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.Services;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.StoredWork;
import io.mobula.cli.job.ActorSource.Actor;
import io.mobula.cli.job.ActorSource.State;
import io.mobula.cli.job.Target;
import io.mobula.run.record.RecordJournal;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeStatus;
import io.mobula.serve.ServeStatus.DeploymentStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds out for {@code mobula cluster up} when the journal, the live runs and the deployments answer. */
public final class RunsAndDeployments implements StoredWork {
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(5);

    /** The actors that runs and deployments need, by their type. */
    private static final Map<String, String> NEEDED = Map.of(
            "Decider",
            "the live runs",
            "Controller",
            "the controller of deployments",
            "Ingress",
            "the listener of deployments");

    @Override
    public void awaitAnswers(Target target, Path folder, Consumer<String> waitsFor) throws InterruptedException {
        ServerMain.hideSession();
        Services services = Services.installed();
        try (var backend = new ClusterBackend(target, services, folder)) {
            for (; ; Thread.sleep(INTERVAL)) {
                try {
                    Mobula session = backend.session();
                    var _ = RecordJournal.of(RunStorage.of(session))
                            .find("any"); // blocks until the journal has a leader
                    List<Actor> actors = services.actors().get().actors(target);
                    Optional<String> missing = missingActor(actors)
                            .or(() -> missingInAnyProject(session, actors))
                            .or(() -> Optional.of("the pause of the restored triggers")
                                    .filter(_ -> Files.exists(new ClusterFolder(folder).pauseFile())));
                    if (missing.isEmpty()) return;
                    waitsFor.accept(missing.get());
                } catch (MobulaException notYet) {
                    waitsFor.accept("the stored runs and deployments (" + notYet.code() + ")");
                }
            }
        }
    }

    private static Optional<String> missingInAnyProject(Mobula session, List<Actor> actors) {
        for (var project :
                actors.stream().collect(Collectors.groupingBy(Actor::project)).entrySet()) {
            Mobula view = RunStorage.of(session).viewOf(new ProjectName(project.getKey()));
            Optional<String> missing = Serve.status(view.withDeadline(STATUS_LIMIT))
                    .flatMap(status -> missingDeployment(status, project.getValue()));
            if (missing.isPresent()) return missing;
        }
        return Optional.empty();
    }

    static Optional<String> missingActor(List<Actor> actors) {
        return actors.stream()
                .filter(actor ->
                        NEEDED.containsKey(actor.type()) && actor.state() != State.ALIVE && actor.state() != State.DEAD)
                .map(actor -> NEEDED.get(actor.type())
                        + actor.cause().map(why -> " (" + why + ")").orElse(""))
                .findFirst();
    }

    static Optional<String> missingDeployment(ServeStatus status, List<Actor> actors) {
        return status.deployments().stream()
                .filter(one ->
                        one.version() > 0 && one.targetReplicas() > 0 && one.state() != ServeStatus.State.REMOVING)
                .filter(one -> !hasLivingReplica(one, actors))
                .map(one -> "a replica of deployment " + one.name())
                .findFirst();
    }

    /** A controller that has just restarted still lists the replicas of its earlier life. */
    private static boolean hasLivingReplica(DeploymentStatus deployment, List<Actor> actors) {
        return deployment.replicas().stream()
                .filter(replica -> replica.state().equals("READY"))
                .anyMatch(replica -> actors.stream()
                        .anyMatch(actor -> actor.state() == State.ALIVE
                                && actor.name().equals(Optional.of("replica " + replica.id()))));
    }
}
