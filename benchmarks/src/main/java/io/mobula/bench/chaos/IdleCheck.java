package io.mobula.bench.chaos;

import io.mobula.bench.LocalCluster;
import io.mobula.cli.job.ActorSource;
import io.mobula.cli.job.Target;
import io.mobula.report.ClusterStatus;
import io.mobula.services.ActorsService;
import io.mobula.services.StatusService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that a cluster without work has all its nodes, and no tasks, actors or objects. */
final class IdleCheck {
    private final LocalCluster cluster;

    IdleCheck(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /** Describes each difference from an idle cluster with this number of drivers; empty if there is none. */
    List<String> problems(int drivers) {
        var found = new ArrayList<String>();
        String address = cluster.nodes().getFirst().address();
        ClusterStatus status;
        try {
            var target = new Target(address, cluster.token(), Optional.empty());
            status = new StatusService().status(target);
            List<ActorSource.Actor> actors = new ActorsService().actors(target);
            for (ActorSource.Actor actor : actors)
                if (actor.state() != ActorSource.State.DEAD) found.add("actor " + actor.type() + " " + actor.id());
        } catch (RuntimeException noAnswer) {
            return List.of("no answer: " + noAnswer.getMessage());
        }
        if (status.nodes().size() != cluster.nodes().size())
            found.add(status.nodes().size() + " of " + cluster.nodes().size() + " nodes");
        if (status.drivers().size() != drivers) found.add(status.drivers().size() + " drivers instead of " + drivers);
        for (ClusterStatus.Node node : status.nodes()) {
            if (node.uptimeMillis() == 0) found.add(node.name() + ": no status");
            if (node.cpusUsed() != 0) found.add(node.name() + ": " + node.cpusUsed() + " cpus in use");
            if (node.tasksRunning() + node.tasksQueued() > 0)
                found.add(node.name() + ": " + node.tasksRunning() + " tasks run, " + node.tasksQueued() + " wait");
            if (node.storeUsedBytes() > 0) found.add(node.name() + ": " + node.storeUsedBytes() + " bytes of objects");
        }
        return found;
    }
}
