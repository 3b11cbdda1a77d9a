package io.mobula.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.ProjectName;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.WaitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterNewsTest {
    private static final ProcessId FIRST = ProcessId.node(1, 1);
    private static final ProcessId SECOND = ProcessId.node(2, 1);
    private static final ProcessId DRIVER = ProcessId.driver(7);
    private static final ActorSpec SPEC = new ActorSpec(
            new ActorId(1, 2),
            DRIVER,
            DRIVER,
            Optional.empty(),
            "",
            "hits",
            "acme.Act$Counter",
            Demand.NONE,
            Optional.empty(),
            List.of(new ActorSpec.Lane("", 1)),
            new ActorSpec.Policy(1, 0, 10, false, 0));

    private final ClusterNews news = new ClusterNews(_ -> ProjectName.DEFAULT);

    private static ClusterView view(long version, ProcessId... nodes) {
        var all = new ArrayList<ClusterView.Node>();
        for (ProcessId node : nodes)
            all.add(new ClusterView.Node(
                    node, "name-" + node.number(), "host", "h:" + node.number(), "", Demand.NONE, false, 1));
        return new ClusterView(version, all);
    }

    private void begin() {
        news.isProcess(FIRST);
        heard(new ControlEvent.Viewed(view(1, FIRST)));
        news.batchEnded();
    }

    private List<String> heard(ControlEvent event) {
        return news.heard(event).stream()
                .map(each -> each.severity() + " " + each.text())
                .toList();
    }

    private List<String> actor(int epoch, ActorRecord.State state) {
        return heard(new ControlEvent.Directed(
                new DirectoryChange(1, List.of(new ActorRecord(SPEC, 1, epoch, state)), List.of())));
    }

    private List<String> killed(String type, String why) {
        var spec = new ActorSpec(
                SPEC.id(),
                DRIVER,
                DRIVER,
                Optional.empty(),
                "",
                "",
                type,
                Demand.NONE,
                Optional.empty(),
                SPEC.lanes(),
                SPEC.policy());
        var dead = new ActorRecord(spec, 1, 1, new ActorRecord.Dead(ActorEnd.KILLED, why, Opaque.EMPTY));
        return heard(new ControlEvent.Directed(new DirectoryChange(1, List.of(dead), List.of())));
    }

    @Test
    void anActorThatItsLibraryEndsIsNotReportedAsKilled() {
        begin();
        String plain = "it was killed by node-1.1/6";
        for (String library : List.of("run", "serve", "train", "tune"))
            assertEquals(
                    List.of("INFO actor A ended: Mobula has stopped it"), killed("io.mobula." + library + ".A", plain));
        for (String ofUser : List.of("acme.A", "io.mobula.python.remote.RemoteActor:main.A"))
            assertEquals(List.of("INFO actor A ended: " + plain), killed(ofUser, plain));
        String reason = "its project ads was removed";
        assertEquals(List.of("INFO actor A ended: " + reason), killed("io.mobula.run.A", reason));
    }

    @Test
    void onlyTheLossOfAProgramIsReportedAsTheDeathOfItsActorsAndGroups() {
        begin();
        String why = "driver-7 died: gone";
        var inGroup = new ActorRecord.Dead(ActorEnd.GROUP_REMOVED, why, Opaque.EMPTY);
        heard(new ControlEvent.Died(1, DRIVER, Cause.LEFT, "gone"));
        for (var end : List.of(inGroup, new ActorRecord.Dead(ActorEnd.OWNER_ENDED, why, Opaque.EMPTY)))
            assertEquals(List.of("INFO actor Counter hits ended: its program has ended"), actor(1, end));
        var spec =
                new GroupSpec(new GroupId(3, 4), DRIVER, DRIVER, "", GroupSpec.Strategy.SPREAD, List.of(Demand.NONE));
        var removed = new GroupRecord(spec, 1, 1, new GroupRecord.Removed(why));
        assertEquals(
                List.of("INFO a placement group was removed: its program has ended"),
                heard(new ControlEvent.Directed(new DirectoryChange(1, List.of(), List.of(removed)))));

        news.batchEnded();
        heard(new ControlEvent.Died(2, DRIVER, Cause.SESSION_LOST, "gone"));
        assertEquals(List.of("ERROR actor Counter hits died: " + why), actor(1, inGroup));
    }

    @Test
    void pastEventsAreNotReported() {
        news.isProcess(FIRST);
        assertEquals(List.of(), heard(new ControlEvent.Died(1, SECOND, Cause.UNREACHABLE, "silent")));
        news.batchEnded(); // a long history comes in parts
        assertEquals(List.of(), heard(new ControlEvent.Died(2, SECOND, Cause.UNREACHABLE, "silent")));
        assertEquals(List.of(), heard(new ControlEvent.Viewed(view(1, FIRST))));
        assertEquals(List.of(), actor(1, new ActorRecord.Alive(FIRST)));
        news.batchEnded();
        assertEquals(List.of(), heard(new ControlEvent.Viewed(view(2, FIRST))));
        assertEquals(List.of(), actor(1, new ActorRecord.Alive(FIRST)));
    }

    @Test
    void joiningAndLeavingNodesAreReported() {
        begin();
        heard(new ControlEvent.Viewed(view(1, FIRST)));
        assertEquals(
                List.of("INFO name-2 joined as node-2.1 at h:2"),
                heard(new ControlEvent.Viewed(view(2, FIRST, SECOND))));
        assertEquals(
                List.of("ERROR name-2 (node-2.1) died: silent for 3 s"),
                heard(new ControlEvent.Died(1, SECOND, Cause.UNREACHABLE, "silent for 3 s")));
        assertEquals(
                List.of("INFO name-1 (node-1.1) left the cluster"),
                heard(new ControlEvent.Died(4, FIRST, Cause.LEFT, "it left the cluster")));
        assertEquals(
                List.of("INFO the job of driver-7 ended: its program closed the session"),
                heard(new ControlEvent.Died(2, DRIVER, Cause.LEFT, "its program closed the session")));
        assertEquals(
                List.of("INFO the job of driver-7 ended: its program has exited"),
                heard(new ControlEvent.Died(2, DRIVER, Cause.SESSION_LOST, ClusterNews.PROGRAM_EXITED)));
        assertEquals(
                List.of("WARNING the job of driver-7 was lost: silent"),
                heard(new ControlEvent.Died(3, DRIVER, Cause.SESSION_LOST, "silent")));
    }

    @Test
    void theProcessOfAJobIsCalledAfterItsNodeAndOnlyItsCrashIsReported() {
        begin();
        var executor = new ProcessId(ProcessId.Kind.NODE, FIRST.number(), 4, FIRST.incarnation());
        assertEquals(List.of("INFO actor Counter hits started on name-1"), actor(1, new ActorRecord.Alive(executor)));
        assertEquals(List.of(), heard(new ControlEvent.Died(1, executor, Cause.LEFT, "its work here is done")));
        assertEquals(
                List.of("ERROR a job's process on name-1 (node-1.1/4) died: exit code 1"),
                heard(new ControlEvent.Died(2, executor, Cause.CRASHED, "exit code 1")));
    }

    @Test
    void eachStateChangeOfAnActorIsReportedOnce() {
        begin();
        heard(new ControlEvent.Viewed(view(1, FIRST, SECOND)));
        assertEquals(List.of("INFO actor Counter hits started on name-1"), actor(1, new ActorRecord.Alive(FIRST)));
        assertEquals(List.of(), actor(1, new ActorRecord.Alive(FIRST)));
        assertEquals(
                List.of("WARNING actor Counter hits waits for its restart: no node has room"),
                actor(2, new ActorRecord.Waiting(WaitReason.other("no node has room"))));
        assertEquals(
                List.of("INFO actor Counter hits restarted on name-2 (restart 1)"),
                actor(2, new ActorRecord.Alive(SECOND)));
        assertEquals(
                List.of("ERROR actor Counter hits died: name-2 is gone"),
                actor(2, new ActorRecord.Dead(ActorEnd.NODE_DIED, "name-2 is gone", Opaque.EMPTY)));
    }

    @Test
    void theNormalEndOfAnActorIsReportedOnce() {
        begin();
        actor(1, new ActorRecord.Alive(FIRST));
        assertEquals(
                List.of("INFO actor Counter hits ended: it was stopped"),
                actor(1, new ActorRecord.Dead(ActorEnd.STOPPED, "it was stopped", Opaque.EMPTY)));
    }

    @Test
    void aReadyGroupIsReported() {
        begin();
        var spec = new GroupSpec(
                new GroupId(3, 4),
                DRIVER,
                DRIVER,
                "ranks",
                GroupSpec.Strategy.SPREAD,
                List.of(Demand.NONE, Demand.NONE));
        var ready = new GroupRecord(spec, 1, 1, new GroupRecord.Ready(List.of(FIRST, SECOND)));
        var change = new ControlEvent.Directed(new DirectoryChange(1, List.of(), List.of(ready)));
        assertEquals(List.of("INFO placement group ranks is ready: 2 bundles on 2 nodes"), heard(change));
        assertEquals(List.of(), heard(change));
    }
}
