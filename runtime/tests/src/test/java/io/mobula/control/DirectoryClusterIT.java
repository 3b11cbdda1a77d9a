package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.control.client.ListedJob;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.NodeUpdates;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.Sample;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the control log places actors, and which nodes hear of them. */
class DirectoryClusterIT extends ControlClusterFixture {
    private static boolean tells(ControlEvent event, Predicate<ActorRecord> wanted) {
        return event instanceof ControlEvent.Directed(DirectoryChange change)
                && change.actors().stream().anyMatch(wanted);
    }

    @Test
    void anActorIsPlacedByItsFirstEntryAndMovesWhenItsNodeDies() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        Node c = startWorker("c");
        a.awaitView(A, B, C);
        ProcessId job = await(a.control.startJob(job(A)));
        var all = List.of(
                create(a, actor(1, job).restarting(1)),
                create(a, actor(2, job).restarting(1)),
                create(b, actor(3, job).restarting(1)));
        assertEquals(
                Set.of(new ActorRecord.Placed(A), new ActorRecord.Placed(B), new ActorRecord.Placed(C)),
                all.stream().map(ActorRecord::state).collect(Collectors.toSet()),
                "each where the fewest are");
        ActorRecord third = all.stream()
                .filter(actor -> actor.state().equals(new ActorRecord.Placed(C)))
                .findFirst()
                .orElseThrow();
        c.await(heard -> heard.stream().anyMatch(event -> tells(event, third::equals)));
        assertEquals(new DirectoryReply.Done(), await(c.control.ask(new DirectoryRequest.ActorStarted(third.id(), 1))));

        crash(c);
        Predicate<ActorRecord> moved = actor ->
                actor.id().equals(third.id()) && actor.epoch() == 2 && actor.state() instanceof ActorRecord.Placed;
        for (Node node : List.of(a, b)) {
            node.await(heard -> heard.stream().anyMatch(event -> tells(event, moved)));
            List<ControlEvent> heard = node.heard();
            int death = heard.indexOf(node.awaitDeath(1));
            int move = heard.indexOf(heard.stream()
                    .filter(event -> tells(event, moved))
                    .findFirst()
                    .orElseThrow());
            assertTrue(death < move, "first the death, then what came of it: " + heard);
        }
    }

    @Test
    void amongManyJobsANodeHearsOfThoseThatItAsksForOrThatHaveDetachedActors() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        var jobs = new ArrayList<CompletionStage<ProcessId>>();
        for (int i = 0; i <= NodeUpdates.Limits.DEFAULT.commonJobs(); i++) jobs.add(a.control.startJob(job(A)));
        for (CompletionStage<ProcessId> job : jobs) await(job);
        ProcessId hidden = await(jobs.get(0));
        var host = new ClusterView.Node(A, "a", "host", "127.0.0.1:9", "", Demand.NONE, false, 1);
        var executor = await(a.control.startExecutor(new ClusterView.Executor(hidden, host)));
        create(a, actor(1, await(jobs.get(1))).named("keeper").asDetached());

        b.await(heard -> placed(heard) == 1);
        assertEquals(List.of(), b.control.view().executors());
        assertEquals(
                executor, await(b.control.wholeView()).executors().getFirst().process());
        assertEquals(
                Set.of(Sample.actor(1)),
                await(b.control.wholeDirectory()).actors().keySet());

        b.control.follow(executor);
        b.await(heard -> heard.stream()
                .anyMatch(event -> event instanceof ControlEvent.Viewed(var view)
                        && !view.executors().isEmpty()));
    }

    @Test
    void aJobIsFoundAsLongAsADetachedActorOfItLives() throws Exception {
        Node a = startControl();
        ProcessId driver = await(a.control.startJob(job(A)));
        create(a, actor(1, driver).named("keeper").asDetached());
        await(a.control.driverDied(driver, Cause.LEFT, "done"));
        a.awaitDeath(1);
        assertEquals(job(A), await(a.control.job(driver)));
        assertTrue(await(a.control.hasJob(driver)));
        assertEquals(
                List.of(new ListedJob(driver, "job", A, ListedJob.State.LINGERING, JobShare.USUAL)),
                await(a.control.jobs()));
        await(a.control.ask(new DirectoryRequest.EndActor(Sample.actor(1), ActorEnd.KILLED, "by test")));
        assertThrows(ExecutionException.class, () -> await(a.control.job(driver)));
        assertFalse(await(a.control.hasJob(driver)));
    }

    @Test
    void anActorThatFitsOnNoNodeFailsAfterTheGracePeriod() throws Exception {
        Node a = startControl();
        ProcessId job = await(a.control.startJob(job(A)));
        ActorRecord made = create(a, actor(1, job).taking(Sample.cpus(64)));
        assertTrue(((ActorRecord.Waiting) made.state()).why().contains("the nearest is a with 2 cpu"));
        a.await(heard -> heard.stream()
                .anyMatch(event -> tells(
                        event,
                        actor -> actor.state() instanceof ActorRecord.Dead dead
                                && dead.cause() == ActorEnd.INFEASIBLE)));
    }

    @Test
    @Tag("slow")
    void manyActorsAreCreatedAtOnceAndAllNodesLearnOfThem() throws Exception {
        Node a = startControl();
        Node b = startWorker("b");
        ProcessId job = await(a.control.startJob(job(A)));
        int count = 2_000;
        var all = LongStream.rangeClosed(1, count)
                .mapToObj(id -> b.control
                        .ask(new DirectoryRequest.CreateActor(actor(id, job).spec(), Sample.FACTORY))
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        await(CompletableFuture.allOf(all));
        for (Node node : List.of(a, b)) node.await(heard -> placed(heard) == count);
        Node c = startWorker("c");
        c.await(heard -> placed(heard) == count);
    }

    private static long placed(List<ControlEvent> heard) {
        return heard.stream()
                .filter(ControlEvent.Directed.class::isInstance)
                .flatMap(event -> ((ControlEvent.Directed) event).change().actors().stream())
                .filter(actor -> actor.state() instanceof ActorRecord.Placed)
                .map(ActorRecord::id)
                .distinct()
                .count();
    }
}
