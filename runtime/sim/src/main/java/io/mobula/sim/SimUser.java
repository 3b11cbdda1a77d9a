package io.mobula.sim;

import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.core.owner.TaskEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Submits random work from a driver: chains, fans, nested tasks, failures, deadlines, cancels. */
final class SimUser {
    private final SimProcess driver;
    private final SimWorld world;
    private final SplittableRandom random;
    private final Script.Refs[] refs = Script.Refs.values();
    private final List<SimResult> mine = new ArrayList<>();
    /** Results that are held until the end and never used as arguments. */
    private final List<SimResult> kept = new ArrayList<>();

    SimUser(SimProcess driver, SimWorld world, SplittableRandom random) {
        this.driver = driver;
        this.world = world;
        this.random = random;
    }

    void begin() {
        int count = random.nextInt(5, 60);
        driver.later(random.nextLong(500_000_000), "define", this::define);
        for (int i = 0; i < count; i++) {
            driver.later(random.nextLong(3_000_000_000L), "submit", this::submit);
            if (random.nextInt(4) == 0) driver.later(random.nextLong(3_500_000_000L), "drop", this::drop);
            if (random.nextInt(5) == 0) driver.later(random.nextLong(2_000_000_000L), "start actor", this::startActor);
            if (random.nextInt(10) == 0) driver.later(random.nextLong(2_500_000_000L), "reserve", this::reserve);
            if (random.nextInt(60) == 0) driver.later(random.nextLong(3_500_000_000L), "kill", this::kill);
            if (random.nextInt(60) == 0) driver.later(random.nextLong(3_500_000_000L), "remove", this::remove);
            if (random.nextInt(6) == 0) driver.later(random.nextLong(3_000_000_000L), "cancel", this::cancel);
            if (random.nextInt(2) == 0) driver.later(random.nextLong(3_900_000_000L), "read", this::read);
            if (random.nextInt(12) == 0) driver.later(random.nextLong(2_000_000_000L), "chain", this::chain);
            if (random.nextInt(6) == 0) driver.later(random.nextLong(3_000_000_000L), "family", this::family);
            if (random.nextInt(40) == 0) driver.later(random.nextLong(3_000_000_000L), "burst", this::burst);
            if (random.nextInt(12) == 0) driver.later(random.nextLong(3_500_000_000L), "define", this::define);
            if (random.nextInt(3) == 0) driver.later(random.nextLong(3_900_000_000L), "route", this::callRoute);
        }
    }

    void submit() {
        var arguments = new ArrayList<SimResult>();
        for (int n = random.nextInt(4); n > 1 && !mine.isEmpty(); n--) {
            SimResult argument = mine.get(random.nextInt(mine.size()));
            if (!arguments.contains(argument)) arguments.add(argument);
        }
        long deadline = random.nextInt(8) == 0
                ? world.timeline().now() + random.nextLong(1_000_000, 500_000_000)
                : Long.MAX_VALUE;
        SimResult result = random.nextInt(3) == 0
                ? driver.tasks().submit(script(2), arguments, random.nextInt(4), deadline, SimResources.any(random))
                : driver.tasks().submit(script(2), arguments, random.nextInt(4), deadline);
        mine.add(result);
        world.submitted(result);
        for (int n = random.nextInt(4); n > 0; n--) call(arguments, deadline);
        if (random.nextInt(3) == 0) submitInBundle();
    }

    private void call(List<SimResult> arguments, long deadline) {
        world.actors().any().ifPresent(actor -> {
            if (world.isOver(actor.id()) && random.nextInt(8) > 0) return; // dead actors get a few calls too
            String lane = random.nextInt(4) == 0 ? "reads" : "";
            List<SimResult> taken = random.nextInt(3) == 0 ? arguments : List.of();
            SimResult result = driver.tasks().call(actor, lane, script(1), taken, deadline);
            result.exits = random.nextInt(60) == 0;
            result.moves = actor.policy().maxRestarts() < 0 && random.nextInt(8) == 0;
            (random.nextInt(3) == 0 ? mine : kept).add(result); // dependent tasks fail if the call fails
            world.submitted(result);
        });
    }

    private void define() {
        world.route().define(driver.self());
    }

    private void callRoute() {
        if (!driver.route().open()) return;
        for (int n = random.nextInt(1, 6); n > 0; n--) {
            long deadline = random.nextInt(12) == 0
                    ? world.timeline().now() + random.nextLong(1_000_000, 500_000_000)
                    : Long.MAX_VALUE;
            SimResult result = driver.tasks().callRoute(random.nextInt(4) == 0 ? "reads" : "", script(0), deadline);
            kept.add(result);
            world.submitted(result);
        }
    }

    /** Makes many calls to a restorable actor, and often crashes its node meanwhile. */
    private void burst() {
        Optional<ActorSpec> some = world.actors().anyRestorable();
        if (some.isEmpty() || world.isOver(some.get().id())) return;
        for (int n = random.nextInt(3, 12); n > 0; n--) {
            SimResult result = driver.tasks()
                    .call(some.get(), random.nextBoolean() ? "reads" : "", script(0), List.of(), Long.MAX_VALUE);
            kept.add(result);
            world.submitted(result);
        }
        if (random.nextInt(3) == 0) return;
        SimControl control = world.control();
        ActorId actor = some.get().id();
        world.timeline()
                .after(
                        random.nextLong(100_000, 20_000_000),
                        "a crash amid a burst",
                        () -> control.expendableHostOf(actor).ifPresent(control::crashed));
        // The drain may start while the repeated calls wait at the restarted actor.
        world.timeline()
                .after(
                        random.nextLong(100_000_000, 900_000_000),
                        "a drain amid a burst",
                        () -> control.expendableHostOf(actor)
                                .ifPresent(node -> control.drained(node, random.nextLong(1_000_000, 200_000_000))));
    }

    private void submitInBundle() {
        world.actors().anyGroup().ifPresent(group -> {
            if (world.isOver(group.id()) && random.nextInt(8) > 0) return;
            world.control().follow(driver.self(), group.job());
            var bundle = new BundleId(group.id(), random.nextInt(group.bundles().size()));
            SimResult result = driver.tasks().submitIn(bundle, script(1), random.nextInt(3));
            mine.add(result);
            world.submitted(result);
        });
    }

    private void startActor() {
        ActorSpec actor = world.actors().actor(driver.self());
        boolean eager = random.nextInt(4) == 0; // called before anybody knows whether it has been created
        if (eager) world.actors().called(actor);
        driver.later(random.nextLong(100_000, 10_000_000), "starts " + actor.id(), () -> {
            var reply = world.control().ask(new DirectoryRequest.CreateActor(actor, Opaque.EMPTY));
            if (!(reply instanceof DirectoryReply.Found found)) return;
            driver.core().learned(found.actor());
            if (!eager) world.actors().called(actor);
        });
    }

    private void reserve() {
        GroupSpec group = world.actors().group(driver.self());
        driver.later(random.nextLong(100_000, 10_000_000), "reserves " + group, () -> {
            if (world.control().ask(new DirectoryRequest.CreateGroup(group)) instanceof DirectoryReply.FoundGroup)
                world.actors().reserved(group);
        });
    }

    private void kill() {
        world.actors()
                .any()
                .ifPresent(actor -> ask(new DirectoryRequest.EndActor(actor.id(), ActorEnd.KILLED, "by a user")));
    }

    private void remove() {
        world.actors().anyGroup().ifPresent(group -> ask(new DirectoryRequest.RemoveGroup(group.id(), "by a user")));
    }

    private void ask(DirectoryRequest request) {
        driver.later(random.nextLong(100_000, 10_000_000), "asks " + request, () -> {
            var _ = world.control().ask(request);
        });
    }

    private Script script(int depth) {
        int failures = random.nextInt(10) == 0 ? random.nextInt(1, 3) : 0;
        long run =
                random.nextInt(5) == 0 ? random.nextLong(10_000_000, 300_000_000) : random.nextLong(1_000, 2_000_000);
        var children = new ArrayList<Script>();
        if (depth > 0 && random.nextInt(5) == 0)
            for (int n = random.nextInt(1, 4); n > 0; n--) children.add(script(depth - 1));
        return new Script(random.nextLong(1, 1L << 40), run, failures, children, refs[random.nextInt(refs.length)]);
    }

    /** Submits a chain of dependent tasks, sometimes with branches, and keeps only the results at its ends. */
    private void chain() {
        SimResult last = driver.tasks().submit(script(0), List.of(), 3, Long.MAX_VALUE);
        world.submitted(last);
        for (int n = random.nextInt(1, 6); n > 0; n--) {
            SimResult before = last;
            boolean forks = random.nextInt(3) == 0;
            for (int branches = forks ? 2 : 1; branches > 0; branches--) {
                last = driver.tasks().submit(script(0), List.of(before), 3, Long.MAX_VALUE);
                world.submitted(last);
                if (branches == 2) mine.add(last);
            }
            driver.tasks().drop(before);
        }
        mine.add(last);
    }

    /** Submits a task that returns its children's refs, and other tasks that read one of those refs. */
    private void family() {
        var children = new ArrayList<Script>();
        for (int n = random.nextInt(1, 4); n > 0; n--) children.add(script(0));
        var script = new Script(random.nextLong(1, 1L << 40), 100_000, 0, children, Script.Refs.RETURNS);
        SimResult parent = driver.tasks().submit(script, List.of(), 3, Long.MAX_VALUE);
        world.submitted(parent);
        mine.add(parent);
        for (int n = random.nextInt(3); n > 0; n--) {
            long run = random.nextLong(1_000, 200_000_000);
            var reader = new Script(random.nextLong(1, 1L << 40), run, 0, List.of(), Script.Refs.READS);
            driver.later(random.nextLong(800_000_000), "reads in " + parent, () -> {
                if (parent.holders == 0) return;
                SimResult result = driver.tasks().submit(reader, List.of(parent), 3, Long.MAX_VALUE);
                world.submitted(result);
                mine.add(result);
            });
        }
    }

    private void read() {
        if (mine.isEmpty()) return;
        SimResult result = mine.get(random.nextInt(mine.size()));
        Outcome ended = result.outcome();
        if (ended instanceof Outcome.Stored && random.nextInt(3) == 0)
            driver.reader().persist(result);
        else if (ended != null)
            driver.reader().read(result, ended, outcome -> world.checks().wasRead(result, outcome));
    }

    /** Releases a random result. */
    private void drop() {
        if (mine.isEmpty()) return;
        driver.tasks().drop(mine.remove(random.nextInt(mine.size())));
    }

    void leave() {
        driver.execute(() -> {
            mine.forEach(driver.tasks()::drop);
            mine.clear();
            kept.forEach(driver.tasks()::drop);
            kept.clear();
        });
    }

    private void cancel() {
        if (mine.isEmpty()) return;
        SimResult result = mine.get(random.nextInt(mine.size()));
        result.cancelled = true;
        driver.core().tasks().tell(new TaskEvent.GivenUp(result.ref.run(), new Failure.Cancelled()));
    }
}
