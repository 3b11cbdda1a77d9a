package io.mobula.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.error.ErrorCode;
import io.mobula.control.client.ListedJob;
import io.mobula.control.codec.UpdateCodec;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.control.DeathSelection;
import io.mobula.core.control.Draining;
import io.mobula.core.control.ExecutorChange;
import io.mobula.core.control.FollowReport;
import io.mobula.core.control.Job;
import io.mobula.core.control.JobChange;
import io.mobula.core.control.JobProgress;
import io.mobula.core.control.Membership;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.control.PublishedState.Progress;
import io.mobula.core.control.Release;
import io.mobula.core.control.Replica;
import io.mobula.core.control.StateUpdate;
import io.mobula.core.control.ValueQuestion;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.message.Demand;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.PushId;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MessageCodecTest {
    private static final UUID ID = new UUID(1, 2);
    private static final ProcessId NODE = ProcessId.node(2, 3);
    private static final ProcessId DRIVER = ProcessId.driver(7);
    private static final Demand CAPACITY = new Demand(List.of(new Demand.Amount("cpu", 20_000)));
    private static final Job JOB = new Job("j", NODE, List.of(new Job.CodePart("c", "ff", 5)));
    private static final ToAgent.Lead LEAD = new ToAgent.Lead("h:1", 4, List.of("h:1", "h:2"));
    private static final ToLeader.Register REGISTER = new ToLeader.Register(
            ID,
            Optional.of(ID),
            "token",
            new NodeDescription("a", "h", "h:1", "/s", CAPACITY, 9),
            NodeRole.WORKER,
            "m#1",
            new Release("0.2.0", 3));

    private static final ProcessId EXECUTOR = new ProcessId(ProcessId.Kind.NODE, 2, 8, 3);
    private static final ToLeader.Heartbeat BEAT = new ToLeader.Heartbeat(
            NODE,
            ID,
            ToLeader.PekkoMembership.JOINED,
            new Progress(4, 5, 6),
            new FollowReport(Map.of(DRIVER, new JobProgress(2, 7)), List.of(), false, false),
            Map.of(NODE, 1L, DRIVER, 0L));

    @Test
    void decodesAnUpdateThatLeavesDeathsOut() {
        var first = new ControlEvent.Died(7, DRIVER, Cause.LEFT, "goodbye");
        var second = new ControlEvent.Died(300, EXECUTOR, Cause.CRASHED, "exit code 1");
        var selection =
                new DeathSelection(OptionalLong.of(0), List.of(DRIVER, EXECUTOR), List.of(EXECUTOR), List.of(second));
        var update = new StateUpdate(
                Optional.empty(), List.of(first, second), 301, 5, Optional.empty(), List.of(), selection);

        assertEquals(update, UpdateCodec.decode(UpdateCodec.encode(update)));
    }

    @Test
    void decodesEveryMessageToTheLeader() throws Exception {
        List<ToLeader> all = List.of(
                REGISTER,
                new ToLeader.Register(
                        ID, Optional.empty(), "", REGISTER.node(), NodeRole.CONTROL, "m#1", Release.UNKNOWN),
                BEAT,
                new ToLeader.Heartbeat(
                        NODE,
                        ID,
                        BEAT.pekko(),
                        Progress.NONE,
                        new FollowReport(Map.of(EXECUTOR, JobProgress.NONE), List.of(DRIVER, EXECUTOR), true, true),
                        Map.of()),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.StartJob(JOB)),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.FindJob(DRIVER)),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.FindHome(DRIVER)),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.ReadJobs(new JobProgress(1, 2))),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.EndDriver(DRIVER, Cause.LEFT, "x")),
                new ToLeader.Request(
                        ID, ID, NODE, new ToLeader.Ask.AskDirectory(new DirectoryRequest.FindActor("default", "hits"))),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.ListJobs()),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.ReadValues(new ValueQuestion("", List.of()))),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.ReadValues(new ValueQuestion("a", List.of("b")))),
                new ToLeader.QueryKeeper(ID, "t"),
                new ToLeader.Offer(ID, "t", new Replica("a/1", "h:9", "h:1")),
                operate(new Operation.Report()),
                operate(new Operation.Change(List.of("a", "b"), List.of("c"))),
                operate(new Operation.Transfer("a")),
                operate(new Operation.Drain("a", Draining.Aim.LEAVE, 60_000)),
                operate(new Operation.Undrain("a")),
                new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.Leave()));
        for (ToLeader message : all) {
            assertEquals(
                    message, MessageCodec.decode(MessageCodec.encode(message).build()));
        }
    }

    private static ToLeader operate(Operation operation) {
        return new ToLeader.Request(ID, ID, NODE, new ToLeader.Ask.Operate(operation));
    }

    @Test
    void decodesEveryMessageToAnAgent() throws Exception {
        var node = new ClusterView.Node(NODE, "a", "h", "h:1", "/s", CAPACITY, true, 9);
        var change = new JobChange(
                Optional.of(DRIVER),
                new ExecutorChange(1, 2, List.of(new ClusterView.Executor(DRIVER, node))),
                new DirectoryChange(3, 4, List.of(), List.of()),
                true);
        List<ToAgent> all = List.of(
                new ToAgent.Accepted(ID, ID, NODE, LEAD),
                new ToAgent.Rejected(ErrorCode.TOKEN_REFUSED, "x"),
                new ToAgent.NotLeading("h:2", Optional.empty()),
                new ToAgent.NotLeading("h:2", Optional.of("h:1")),
                new ToAgent.Leads(LEAD),
                new ToAgent.KeeperState("h:2", true, List.of("h:1", "h:2")),
                new ToAgent.KeepLog(),
                new ToAgent.DropLog("a/1"),
                new ToAgent.DeclaredDead(NODE, "x"),
                new ToAgent.Update(LEAD, StateUpdate.NOTHING, false, true),
                new ToAgent.Update(
                        LEAD,
                        new StateUpdate(
                                Optional.of(new ControlEvent.EarlierDeaths(
                                        2, ProcessSet.EMPTY.with(NODE).with(DRIVER))),
                                List.of(
                                        new Died(3, NODE, Cause.UNREACHABLE, "x"),
                                        new Died(4, DRIVER, Cause.LEFT, "y"),
                                        new Died(5, ProcessId.driver(9), Cause.LEFT, "y"),
                                        new Died(
                                                6,
                                                new ProcessId(ProcessId.Kind.NODE, 2, 8, 3),
                                                Cause.CRASHED,
                                                "y",
                                                List.of(new PushId(DRIVER, 1, 2)))),
                                6,
                                1,
                                Optional.of(new StateUpdate.ViewChange(
                                        1,
                                        4,
                                        List.of(new Membership.Entry(2, node), new Membership.Entry(3, node)),
                                        Optional.of(List.of(new Draining(NODE, Draining.Aim.RESTART, 5))))),
                                List.of(change)),
                        true,
                        false),
                new ToAgent.Answered(ID, new ToAgent.Answer.Values(List.of(new DurableValue("ff", 5)))),
                new ToAgent.Answered(ID, new ToAgent.Answer.Values(List.of())),
                new ToAgent.Answered(ID, new ToAgent.Answer.Read(change, true)),
                new ToAgent.Answered(ID, new ToAgent.Answer.Read(change, false)),
                new ToAgent.Answered(ID, new ToAgent.Answer.Started(DRIVER)),
                new ToAgent.Answered(ID, new ToAgent.Answer.Found(JOB)),
                new ToAgent.Answered(ID, new ToAgent.Answer.Home(NODE)),
                new ToAgent.Answered(ID, new ToAgent.Answer.NoSuchJob()),
                new ToAgent.Answered(ID, new ToAgent.Answer.Replied(new DirectoryReply.Refused("x"))),
                new ToAgent.Answered(
                        ID,
                        new ToAgent.Answer.Jobs(
                                List.of(new ListedJob(DRIVER, "j", NODE, ListedJob.State.LINGERING, JobShare.USUAL)))),
                new ToAgent.Answered(ID, new ToAgent.Answer.Operated(new OperationAnswer.Refused("no"))),
                new ToAgent.Answered(
                        ID,
                        new ToAgent.Answer.Operated(new OperationAnswer.Reported(
                                "a", 3, List.of(new OperationAnswer.Keeper("a", "h:1", "a/1", true, 7, 0))))),
                new ToAgent.Answered(ID, new ToAgent.Answer.Done()));
        for (ToAgent message : all) assertEquals(message, MessageCodec.decode(MessageCodec.encode(message)));
    }

    @Test
    void theBytesOfAHeartbeatNeverChange() {
        String hex = HexFormat.of().formatHex(MessageCodec.encode(BEAT).build().toByteArray());
        assertEquals(
                "1a3c0a0410022003121209010000000000000011020000000000000018042005280632080a0410022003100132080a060801100720013801a20103070207",
                hex);
    }

    @Test
    void messagesDoNotShowTheTokenAsText() {
        assertFalse(REGISTER.toString().contains("token"), REGISTER.toString());
    }
}
