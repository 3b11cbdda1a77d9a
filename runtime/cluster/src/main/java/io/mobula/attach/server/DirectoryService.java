package io.mobula.attach.server;

import io.mobula.attach.message.DirectoryListing;
import io.mobula.control.client.ControlClient;
import io.mobula.control.client.ListedJob;
import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorRecord.Dead;
import io.mobula.core.directory.DirectoryView;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.message.Opaque;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Makes a listing of actors and groups and jobs. It asks the control log, because a node follows only some jobs. */
final class DirectoryService {
    /** The time that the control log may take to list the jobs, and again the actors and groups. */
    private static final Duration JOBS_LIMIT = Duration.ofSeconds(10);

    /** The time that the control log may take to list the executors. Short, because the status of nodes must be available without it. */
    private static final Duration EXECUTORS_LIMIT = Duration.ofSeconds(1);

    private DirectoryService() {}

    /** The view with all executors, or with those that this node knows if the control log does not answer in time. */
    static ClusterView wholeView(ControlClient control, ProjectFilter filter) {
        ClusterView view = soon(control.wholeView(), control.view());
        boolean needsJobs = filter.shown().isPresent() && !view.executors().isEmpty();
        return filter.view(view, needsJobs ? soon(control.jobs(), List.of()) : List.of());
    }

    private static <T> T soon(CompletionStage<T> answer, T otherwise) {
        return answer.toCompletableFuture()
                .orTimeout(EXECUTORS_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> otherwise)
                .join();
    }

    static DirectoryListing listing(ControlClient control)
            throws InterruptedException, ExecutionException, TimeoutException {
        List<ListedJob> jobs = control.jobs().toCompletableFuture().get(JOBS_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        DirectoryView directory =
                control.wholeDirectory().toCompletableFuture().get(JOBS_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        return new DirectoryListing(control.view(), actors(directory), groups(directory), jobs);
    }

    private static List<ActorRecord> actors(DirectoryView directory) {
        var list = new ArrayList<ActorRecord>();
        for (ActorRecord actor : directory.actors().values()) if (!actor.isDead()) list.add(actor);
        directory.actors().values().stream()
                .filter(ActorRecord::isDead)
                .sorted(Comparator.comparingLong(ActorRecord::version).reversed())
                .limit(DirectoryListing.ENDED_LISTED)
                .map(DirectoryService::slim)
                .forEach(list::add);
        return list;
    }

    private static ActorRecord slim(ActorRecord actor) {
        return actor.state() instanceof Dead(var cause, var detail, var _)
                ? new ActorRecord(actor.spec(), actor.version(), actor.epoch(), new Dead(cause, detail, Opaque.EMPTY))
                : actor;
    }

    private static List<GroupRecord> groups(DirectoryView directory) {
        var list = new ArrayList<GroupRecord>();
        for (GroupRecord group : directory.groups().values()) if (!group.isRemoved()) list.add(group);
        directory.groups().values().stream()
                .filter(GroupRecord::isRemoved)
                .sorted(Comparator.comparingLong(GroupRecord::version).reversed())
                .limit(DirectoryListing.ENDED_LISTED)
                .forEach(list::add);
        return list;
    }
}
