package io.mobula.core.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryRequest.BundleReserved;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** RES-4 on a host with two GPUs. */
class HostGpusTest extends HostFixture {
    private static final ProcessId JOB = ProcessId.driver(1);
    private static final BundleId BUNDLE = new BundleId(new GroupId(1, 1), 0);

    private final List<HostedActor> made = new ArrayList<>();

    HostGpusTest() {
        super(gpus(2), Long.MAX_VALUE);
    }

    private static Demand gpus(double count) {
        return new Demand(List.of(new Demand.Amount("gpu", Math.round(count * Demand.UNIT))));
    }

    @Override
    public void makeActor(HostedActor actor) {
        made.add(actor);
    }

    @AfterEach
    void invariantsHold() {
        host.validate();
    }

    private void submit(double count) {
        int shape = (int) Math.round(count * 10);
        declare(JOB, shape, gpus(count), 1_000);
        push(JOB, shape);
    }

    private void assign(int id, double count) {
        var policy = new ActorSpec.Policy(0, 0, Integer.MAX_VALUE, false, 0);
        var lanes = List.of(new ActorSpec.Lane("", 1));
        var spec = new ActorSpec(
                new ActorId(id, id),
                JOB,
                JOB,
                Optional.empty(),
                "default",
                "",
                "A",
                gpus(count),
                Optional.empty(),
                lanes,
                policy);
        host.handle(new HostEvent.ActorAssigned(spec, 1));
    }

    private String devices() {
        return running.stream()
                .map(task -> task.gpuNumbers().orElseThrow())
                .toList()
                .toString();
    }

    @Test
    void aFractionLiesOnOneDevice() {
        for (int i = 0; i < 3; i++) submit(0.6);
        assertEquals("[[0], [1]]", devices());
        ends(1, 1);
        assertEquals("[[0], [1]]", devices());
        assertEquals(3, starts.size());
    }

    @Test
    void fractionsLeaveWholeDevicesFree() {
        submit(0.3);
        submit(0.5);
        submit(1);
        assertEquals("[[0], [0], [1]]", devices());
    }

    @Test
    void theDemandOfAnEarlierReleaseGetsADeviceAndAHalf() {
        submit(1.5);
        submit(0.5);
        assertEquals("[[0, 1], [1]]", devices());
    }

    @Test
    void aBodyThatIgnoresItsInterruptKeepsItsDevices() {
        submit(2);
        submit(1);
        HostedTask stuck = running.removeFirst();
        host.handle(new HostEvent.BodyOverdue(stuck));
        assertEquals("[]", devices());
        host.handle(new HostEvent.BodyEnded(stuck, VALUE, 1));
        assertEquals("[[0]]", devices());
    }

    @Test
    void anActorKeepsItsDevicesUntilItIsClosed() {
        assign(1, 2);
        HostedActor actor = made.getFirst();
        host.handle(new HostEvent.ActorMade(actor));
        host.handle(new HostEvent.ActorWithdrawn(actor.spec.id(), 2, new Failure.Cancelled()));
        submit(1);
        assertEquals("[]", devices());
        host.handle(new HostEvent.ActorDropped(actor));
        assertEquals("[[0]]", devices());
    }

    @Test
    void anActorWithoutRoomOnAnyDeviceHoldsUpNobody() {
        for (int id = 1; id <= 3; id++) assign(id, 0.6);
        assign(4, 0.4);
        submit(0.4);
        assertEquals(
                List.of(1L, 2L, 4L),
                made.stream().map(actor -> actor.spec.id().low()).toList());
        assertEquals("[[1]]", devices());
    }

    @Test
    void aBundleKeepsItsDevicesUntilItsProcessHasEnded() {
        var process = new BundleReserved(BUNDLE, 1);
        host.handle(new HostEvent.BundleAssigned(BUNDLE, JOB, 1, gpus(2)));
        host.handle(new HostEvent.BundleProcessStarted(process));
        host.handle(new HostEvent.GroupRemoved(BUNDLE.group()));
        assign(1, 1);
        assertEquals(List.of(), made);
        host.handle(new HostEvent.BundleProcessEnded(process));
        assertEquals(1, made.size());
    }
}
