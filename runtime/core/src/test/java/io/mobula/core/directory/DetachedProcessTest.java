package io.mobula.core.directory;

import static io.mobula.core.directory.Sample.DRIVER;
import static io.mobula.core.directory.Sample.cpus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.directory.Sample.Spec;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.WaitReason;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The groups that are the own processes of detached actors. */
class DetachedProcessTest {
    private final Sample sample = new Sample();
    private final ProcessId first = sample.joins(1, 4);

    private void asksForProcess(long id, int cpus) {
        var own = new OwnProcess(0, new TreeMap<>(), "", true);
        sample.asks(new DirectoryRequest.CreateGroup(new GroupSpec(
                Sample.group(id), DRIVER, DRIVER, "", GroupSpec.Strategy.PACK, List.of(cpus(cpus)), Optional.of(own))));
    }

    private void creates(long id, int cpus) {
        asksForProcess(id, cpus);
        sample.creates(
                Spec.of(id).named("model#" + id).asDetached().restarting(1).in(new BundleId(Sample.group(id), 0)));
        sample.decides();
    }

    private void processStarts(long id) {
        sample.reserves(id);
        sample.decides();
    }

    @Test
    void theProcessOutlivesItsOwnerAndItsNodeAndEndsWithItsActor() {
        creates(1, 1);
        processStarts(1);
        sample.dies(DRIVER);
        assertEquals(new ActorRecord.Placed(first), sample.state(1));

        ProcessId second = sample.joins(2, 4);
        sample.dies(first);
        sample.decides();
        processStarts(1);
        assertEquals(new ActorRecord.Placed(second), sample.state(1));

        sample.asks(new DirectoryRequest.EndActor(Sample.actor(1), ActorEnd.KILLED, ""));
        assertInstanceOf(GroupRecord.Removed.class, sample.groupState(1));
        assertFalse(sample.directory.lingers(DRIVER));
    }

    @Test
    void withoutItsActorTheProcessGetsNoNodeAndEndsWithItsOwner() {
        creates(1, 1); // keeps the job alive
        asksForProcess(2, 1);
        sample.decides();
        assertInstanceOf(GroupRecord.Waiting.class, sample.groupState(2));
        sample.dies(DRIVER);
        assertInstanceOf(GroupRecord.Removed.class, sample.groupState(2));
    }

    @Test
    void siblingsAreSpreadWhileTheirProcessesStart() {
        sample.creates(Spec.of(8));
        sample.creates(Spec.of(9));
        sample.decides();
        ProcessId empty = sample.joins(2, 4);
        creates(1, 0);
        creates(2, 0);
        assertEquals(new GroupRecord.Placed(List.of(empty)), sample.groupState(1));
        assertEquals(new GroupRecord.Placed(List.of(first)), sample.groupState(2));
    }

    @Test
    void theActorTellsWhyItsProcessWaitsOrDidNotStart() {
        creates(1, 3);
        creates(2, 3);
        assertEquals(
                new ActorRecord.Waiting(new WaitReason(WaitReason.Kind.OWN_PROCESS, "its process is starting")),
                sample.state(1));
        WaitReason why =
                assertInstanceOf(ActorRecord.Waiting.class, sample.state(2)).reason();
        assertTrue(why.text().startsWith("no node has"), why.text());
        assertFalse(why.isStart());

        sample.asks(new DirectoryRequest.RemoveGroup(Sample.group(1), "a bad flag"));
        assertEquals(new ActorRecord.Dead(ActorEnd.CREATION_FAILED, "a bad flag", Opaque.EMPTY), sample.state(1));
        sample.apply(new DirectoryEntry.GroupGivenUp(Sample.group(2), 1, WaitReason.other("too large")));
        assertEquals(new ActorRecord.Dead(ActorEnd.INFEASIBLE, "too large", Opaque.EMPTY), sample.state(2));
        assertTrue(sample.directory.ledger().nodes().isEmpty());
    }
}
