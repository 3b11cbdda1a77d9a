package io.mobula.core.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Dependency;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import io.mobula.core.message.Precedence;
import io.mobula.core.message.Value;
import io.mobula.core.message.Work;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;

/** A host with two CPUs that records its effects, and the events that tests of actors give it. */
abstract class HostedActorsFixture {
    private record EmptyWork() implements Work, Value {
        @Override
        public long sizeBytes() {
            return 0;
        }
    }

    private static final ProcessId SELF = ProcessId.node(1, 1);
    static final ProcessId JOB = ProcessId.driver(6);
    static final ProcessId CALLER = ProcessId.driver(7);
    static final ProcessId OTHER = ProcessId.driver(8);
    static final ActorId ACTOR = new ActorId(1, 1);
    static final BundleId BUNDLE = new BundleId(new GroupId(3, 3), 0);
    private static final Outcome VALUE = new Outcome.Inline(new EmptyWork(), List.of());
    static final int TASKS = 9;

    final List<String> orders = new ArrayList<>();
    final Map<Long, HostedTask> started = new HashMap<>();
    final Map<Long, HostedTask> fetching = new HashMap<>();
    final List<HostedActor> made = new ArrayList<>();
    final HostTasks host = new HostTasks(
            new HostTasks.Settings(SELF, cpus(2), Long.MAX_VALUE, CapacityMode.OWN), new RecordingEffects());

    private final class RecordingEffects implements HostEffects, HostShell {
        @Override
        public HostShell shell() {
            return this;
        }

        @Override
        public void fetchArguments(HostedTask task) {
            fetching.put(task.push.task(), task);
        }

        @Override
        public void start(HostedTask task) {
            orders.add("start " + task.push.task());
            started.put(task.push.task(), task);
        }

        @Override
        public void interrupt(HostedTask task) {
            orders.add("interrupt " + task.push.task());
        }

        @Override
        public void clearAnswer(HostedTask task, Outcome outcome) {
            host.handle(new HostEvent.AnswerCleared(task, List.of()));
        }

        @Override
        public void refuse(ProcessId owner, Message.Push push, Message.Refused.Reason reason) {
            orders.add("refuse " + push.task() + " " + reason);
        }

        @Override
        public void missed(ProcessId owner, Message.Push push, List<RefKey> arguments) {
            orders.add("missed " + push.task() + " " + arguments.size());
        }

        @Override
        public void closeOrphan(HostedTask task) {}

        @Override
        public void acknowledged(HostedTask task) {}

        @Override
        public void creditsFree(int shape, int count) {}

        @Override
        public void send(ProcessId owner, Message message) {
            if (!(message instanceof Message.Result result)) return;
            String how = result.outcome() instanceof Outcome.Failed(Failure failure)
                    ? failure.getClass().getSimpleName()
                    : "value";
            orders.add("result " + result.task() + " " + how);
        }

        @Override
        public void emit(HostedTask task, Message.Emit emit) {
            orders.add("emit " + emit.index() + " of " + emit.task());
        }

        @Override
        public void dropElement(Outcome element) {
            orders.add("drop element");
        }

        @Override
        public void taken(HostedTask task, Message.Taken taken) {
            orders.add("taken " + taken.upTo());
        }

        @Override
        public void dropStored(HostedTask task, Message.Result result) {}

        @Override
        public void makeActor(HostedActor actor) {
            orders.add("make " + actor.epoch);
            made.add(actor);
        }

        @Override
        public void dropActor(HostedActor actor) {
            orders.add("drop " + actor.epoch);
        }

        @Override
        public void tell(DirectoryRequest request) {
            orders.add(
                    switch (request) {
                        case DirectoryRequest.ActorStarted started -> "tell started " + started.epoch();
                        case DirectoryRequest.ActorEnded ended -> "tell " + ended.cause() + " " + ended.epoch();
                        case DirectoryRequest.BundleReserved reserved -> "tell reserved " + reserved.epoch();
                        default -> throw new AssertionError(request);
                    });
        }

        @Override
        public void forget(HostedTask task) {}
    }

    @AfterEach
    void invariantsHold() {
        host.validate();
    }

    static Demand cpus(int count) {
        return new Demand(List.of(new Demand.Amount("cpu", (long) count * Demand.UNIT)));
    }

    static ActorSpec spec(Demand demand, Optional<BundleId> bundle) {
        var lanes = List.of(new ActorSpec.Lane("", 1), new ActorSpec.Lane("reads", 2));
        var policy = new ActorSpec.Policy(3, 0, Integer.MAX_VALUE, false, 0);
        return new ActorSpec(
                ACTOR, CALLER, CALLER, Optional.empty(), "default", "", "A", demand, bundle, lanes, policy);
    }

    void assign(int epoch, Demand demand) {
        host.handle(new HostEvent.ActorAssigned(spec(demand, Optional.empty()), epoch));
    }

    HostedActor alive(int epoch) {
        assign(epoch, cpus(1));
        HostedActor actor = made.getLast();
        host.handle(new HostEvent.ActorMade(actor));
        orders.clear();
        return actor;
    }

    static HostEvent withdrawn(int before) {
        return new HostEvent.ActorWithdrawn(ACTOR, before, new Failure.ActorUnavailable(ACTOR, SELF));
    }

    void bind(ProcessId caller, int shape, int epoch, String lane) {
        host.handle(new HostEvent.Bound(caller, new Message.Bind(shape, ACTOR, epoch, lane)));
    }

    static Message.Push push(long task, int shape, List<Dependency> dependencies) {
        var id = TaskId.root(CALLER).child(task, 0);
        return new Message.Push(
                task,
                1,
                id,
                CALLER,
                1,
                shape,
                Precedence.NORMAL,
                Lifetime.JOB,
                dependencies,
                List.of(),
                Long.MAX_VALUE,
                new EmptyWork());
    }

    void call(ProcessId caller, int shape, long... tasks) {
        for (long task : tasks) host.handle(new HostEvent.PushArrived(caller, push(task, shape, List.of()), 0));
    }

    void callWithStored(int shape, long task) {
        var ref = new RefKey(new io.mobula.api.ObjectId(1, 1), CALLER, 99);
        var stored = new Outcome.Stored(new CopyKey(ref, 0), CALLER, 1 << 20, List.of());
        host.handle(new HostEvent.PushArrived(CALLER, push(task, shape, List.of(new Dependency(ref, stored))), 0));
    }

    void ends(long task) {
        host.handle(new HostEvent.BodyEnded(started.get(task), VALUE, 1_000));
    }

    void expect(String... expected) {
        assertEquals(List.of(expected), orders);
        orders.clear();
        host.validate();
    }
}
