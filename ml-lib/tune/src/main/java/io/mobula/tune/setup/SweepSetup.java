package io.mobula.tune.setup;

import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.run.log.RunSummary;
import io.mobula.train.group.Drains;
import io.mobula.tune.SweepException;
import io.mobula.tune.Trainable;
import io.mobula.tune.core.SweepRules;
import org.jspecify.annotations.Nullable;

/** The arguments with which a sweep was started. */
public record SweepSetup<C, M>(Mobula mobula, String name, Trainable<C, M> trainable, Options<C, M> options) {

    /** Returns the setup after the work of a {@link PreparedTrainable}. */
    public SweepSetup<C, M> prepared(PreparedTrainable.Start start) {
        if (!(trainable instanceof PreparedTrainable<C, M> first)) return this;
        Resources needs = start == PreparedTrainable.Start.NEW ? options.resources : labelsOf(options.resources);
        return new SweepSetup<>(
                mobula, name, first.prepare(name, start, mobula.task().resources(needs)), options);
    }

    /** Tells a {@link TrackedTrainable} how the sweep has ended. */
    public void ended(RunSummary.State state) {
        if (trainable instanceof TrackedTrainable tracked)
            tracked.sweepEnded(name, state, mobula.task().resources(labelsOf(options.resources)));
    }

    /** The same choice of nodes, without any amounts. */
    public static Resources labelsOf(Resources resources) {
        Resources labels = Resources.none();
        for (String selector : resources.selectors()) labels = labels.where(selector);
        return labels;
    }

    public SweepRules rules(Proposals<C, M> proposals) {
        return options.rules(proposals, concurrency());
    }

    public SweepException lost(String why, @Nullable Throwable cause) {
        return options.access.exception(
                SweepException.Code.SWEEP_LOST,
                name,
                "cannot continue here: " + why + ". Start it again with resume()",
                cause);
    }

    /** The number of trials that may run at the same time: the user's setting, or as many as the nodes have resources for. It is at least 1; the runtime reports a trial that fits nowhere. Sends no message. */
    public int concurrency() {
        if (options.isAsked) return Options.MAX_TRIALS;
        if (options.concurrency.isPresent()) return options.concurrency.getAsInt();
        return Math.clamp(room() / options.workers, 1, Options.MAX_TRIALS);
    }

    /** Whether trials have several workers, and the cluster is too small for them. */
    public boolean lacksRoomForGroup() {
        return options.workers > 1 && room() < options.workers;
    }

    /** Whether the nodes that are not being drained could hold a trial. */
    public boolean fitsStayingNodes() {
        return new Drains(mobula).stayingNodes().stream().mapToLong(this::room).sum() >= options.workers;
    }

    private long room() {
        return mobula.cluster().nodes().stream().mapToLong(this::room).sum();
    }

    /** The number of trials, or of their workers, that fit on the node if it has no other work. */
    public long room(Cluster.Node node) {
        if (!mobula.cluster().matches(node, options.resources)) return 0;
        return Math.min(Options.MAX_TRIALS, options.resources.timesIn(node.capacity()));
    }
}
