package io.mobula.durable;

import io.mobula.code.Blob;
import io.mobula.code.BlobFetcher;
import io.mobula.code.BlobSource;
import io.mobula.code.Manifest;
import io.mobula.core.control.ClusterView;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.durable.StayingNodes;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.slf4j.Logger;

/** Keeps durable values on this node's disk. It answers requests of other processes, and regularly copies the values that the node should have and deletes those that nobody needs. */
public final class NodeValues implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(NodeValues.class);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(5);

    /** A node that is away for less than this is expected back with its copies. */
    private static final Duration ABSENCE_LIMIT = Duration.ofSeconds(20);

    /** Number of locks that values share, and so the most values that are written or verified at a time. */
    private static final int STRIPES = 16;

    /**
     * The folder and the limits of a node's durable values.
     *
     * @param capacityBytes most bytes of all values on this node
     * @param minFreeBytes disk space that must stay free for others
     * @param unclaimed time after its last claim for which a value is kept that no log entry names
     */
    public record Settings(Path folder, long capacityBytes, long minFreeBytes, Duration unclaimed) {}

    /**
     * This node and its connections to others.
     *
     * @param nodes the other nodes
     * @param name name of this node
     * @param here other blobs on this node, such as shipped code, which need not be fetched
     */
    public record Place(PeerNodes nodes, ProcessId self, String name, BlobSource here) {}

    /** Says which values the control log names, or which ones the streams of the journal keep. */
    @FunctionalInterface
    public interface Log {
        /** At least the named values among these copies, and those that this node must keep; empty if the log does not answer. May block for some seconds. */
        Optional<List<DurableValue>> among(NavigableSet<String> copies);
    }

    private final ValueFolder folder;
    private final Settings settings;
    private final PeerNodes nodes;
    private final ProcessId self;
    private final String name;
    private final BlobSource here;
    private final Log named;
    private final Log journal;
    private final ReentrantLock[] stripes = new ReentrantLock[STRIPES];
    private final ScheduledExecutorService checks = Threads.scheduler("mobula-durable-values");

    /** Used only by the thread of the regular check. */
    private StayingNodes staying = StayingNodes.NONE;

    /** The journal's last answer. */
    private List<DurableValue> keptByRuns = List.of();

    private final Map<String, String> reported = new HashMap<>();
    /** Values that would have too few copies without this node. Known only after the first check of a node that leaves. */
    private volatile Optional<List<DurableValue>> alone = Optional.empty();

    /** True once a check was started because this node was told to leave. */
    private final AtomicBoolean handingOver = new AtomicBoolean();

    /**
     * Opens the folder and starts the regular check.
     *
     * @param journal names the values that runs keep
     */
    public static NodeValues open(Settings settings, Place place, Log named, Log journal) throws IOException {
        var opened = new NodeValues(settings, place, named, journal);
        var _ = opened.checks.scheduleWithFixedDelay(
                opened::check, CHECK_EVERY.toMillis(), CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
        return opened;
    }

    private NodeValues(Settings settings, Place place, Log named, Log journal) throws IOException {
        var limits = new ValueFolder.Limits(settings.capacityBytes(), settings.minFreeBytes());
        this.folder = ValueFolder.open(settings.folder(), limits, System::nanoTime);
        this.settings = settings;
        this.nodes = place.nodes();
        this.self = place.self();
        this.name = place.name();
        this.here = place.here();
        this.named = named;
        this.journal = journal;
        for (int i = 0; i < STRIPES; i++) stripes[i] = new ReentrantLock();
    }

    Optional<Blob> find(String sha256) {
        return folder.find(sha256);
    }

    /** The bytes that still fit into the capacity and on the disk. */
    public long roomBytes() {
        return folder.roomBytes();
    }

    Path folder() {
        return settings.folder();
    }

    /** See {@link ProcessValues#fulfil}. */
    void fulfil(ValueRequest request, DurableValue value, BlobFetcher asker) throws IOException {
        switch (request) {
            case SAVE -> {
                store(value, List.of(asker));
                copy(value);
            }
            case STORE, LOAD -> store(value, List.of(asker));
            case UNCLAIM ->
                folder.backdateClaim(value.sha256(), settings.unclaimed().toNanos());
        }
    }

    /** Makes sure that this node has an undamaged copy. Reads it from the first of the sources that has one, and otherwise from another node. */
    private void store(DurableValue value, List<BlobFetcher> sources) throws IOException {
        ReentrantLock stripe = stripes[Math.floorMod(value.sha256().hashCode(), STRIPES)];
        stripe.lock();
        try {
            if (folder.claim(value)) return;
            var missed = new StringJoiner("; ");
            var all = new ArrayList<BlobFetcher>();
            here.find(value.sha256()).ifPresent(blob -> all.add((_, into) -> blob.copyTo(into)));
            all.addAll(sources);
            for (ProcessId node : ranked(value, _ -> true)) all.add(nodes.bytesOf(node));
            var entry = new Manifest.Entry(value.brief(), value.sha256(), value.sizeBytes());
            for (BlobFetcher source : all) {
                try {
                    folder.write(value, out -> source.fetch(entry, out));
                    return;
                } catch (NoRoomException full) {
                    throw full;
                } catch (IOException notThere) {
                    missed.add(String.valueOf(notThere.getMessage()));
                }
            }
            throw new IOException("no undamaged copy of value %s (%,d bytes) was found: %s"
                    .formatted(value.brief(), value.sizeBytes(), missed));
        } finally {
            stripe.unlock();
        }
    }

    /** Stores the value on other nodes until it has enough copies. */
    private void copy(DurableValue value) throws IOException {
        List<ProcessId> others = others(value);
        int missing = Math.min(CopyRules.COPIES - 1, others.size());
        var refusals = new StringJoiner("; ");
        for (ProcessId node : others) {
            if (missing == 0) return;
            try {
                nodes.ask(node, ValueRequest.STORE, value);
                missing--;
            } catch (IOException refused) {
                refusals.add(nodes.view().nameOf(node) + ": " + refused.getMessage());
            }
        }
        if (missing > 0) throw new IOException("no other node could store it: " + refusals);
    }

    /** The other nodes that are not leaving, in the order in which they should keep the value. */
    private List<ProcessId> others(DurableValue value) {
        ClusterView view = nodes.view();
        return ranked(value, node -> !view.isToldToLeave(node));
    }

    private List<ProcessId> ranked(DurableValue value, Predicate<ProcessId> which) {
        var byName = new HashMap<String, ProcessId>();
        for (ClusterView.Node node : nodes.view().nodes())
            if (!node.process().equals(self) && which.test(node.process())) byName.put(node.name(), node.process());
        return CopyRules.ranked(value, byName.keySet()).stream()
                .map(byName::get)
                .toList();
    }

    /** The number of values that would have too few copies if this node left now; 0 if the node was not told to leave. */
    public int alone() {
        if (!nodes.view().isToldToLeave(self)) return 0;
        Optional<List<DurableValue>> known = alone;
        if (known.isPresent()) return known.get().size();
        int open = folder.claimedNanos().size(); // until the check has asked the journal, any copy may be needed
        if (open > 0 && !handingOver.getAndSet(true)) checks.execute(this::check);
        return open;
    }

    /** The regular check. Runs on the thread of checks, or in tests. */
    synchronized void check() {
        try {
            ClusterView view = nodes.view();
            var present = view.nodes().stream().map(ClusterView.Node::name).toList();
            var leaving = view.nodes().stream()
                    .filter(node -> view.isToldToLeave(node.process()))
                    .map(ClusterView.Node::name)
                    .toList();
            long now = System.nanoTime();
            staying = staying.next(present, leaving, now, ABSENCE_LIMIT.toNanos());
            Map<String, Long> claimed = folder.claimedNanos();
            // The journal and the log are asked only about copies that would be deleted or handed over.
            var inDoubt = new TreeSet<String>();
            claimed.forEach((sha256, since) -> {
                if (leaving.contains(name)
                        || now - since >= settings.unclaimed().toNanos()) inDoubt.add(sha256);
            });
            Optional<List<DurableValue>> answer = journal.among(inDoubt);
            if (checks.isShutdown()) return;
            keptByRuns = answer.orElse(keptByRuns);
            var wanted = new HashMap<String, DurableValue>();
            for (DurableValue value : keptByRuns) wanted.put(value.sha256(), value);
            inDoubt.removeAll(wanted.keySet());
            Optional<List<DurableValue>> ofLog = named.among(answer.isPresent() ? inDoubt : new TreeSet<>());
            if (checks.isShutdown()) return;
            for (DurableValue value : ofLog.orElse(List.of())) wanted.put(value.sha256(), value);
            // Without both answers, any copy may be needed.
            if (answer.isEmpty() || ofLog.isEmpty())
                for (String sha256 : claimed.keySet())
                    folder.find(sha256)
                            .ifPresent(copy -> wanted.put(sha256, new DurableValue(sha256, copy.sizeBytes())));
            var situation = new CopyRules.Situation(
                    name, staying.names(), wanted, claimed, settings.unclaimed().toNanos());
            CopyRules.Plan plan = CopyRules.plan(situation, now);
            for (DurableValue value : plan.fetch()) fetch(value);
            for (String sha256 : plan.delete()) folder.delete(sha256, claimed.get(sha256));
            alone = leaving.contains(name) ? Optional.of(handOver(wanted, claimed)) : Optional.empty();
            if (alone.isEmpty()) handingOver.set(false);
        } catch (IOException | RuntimeException e) {
            LOG.warn("Could not check the durable values. The next check follows in {} s", CHECK_EVERY.toSeconds(), e);
        }
    }

    private void fetch(DurableValue value) {
        if (folder.find(value.sha256()).isPresent()) return; // it has arrived during this check
        try {
            store(value, List.of());
            reported.remove(value.sha256());
            LOG.info("Copied durable value {} ({} bytes) to this node.", value.brief(), value.sizeBytes());
        } catch (IOException notNow) {
            String why = String.valueOf(notNow.getMessage());
            if (!why.equals(reported.put(value.sha256(), why)))
                LOG.warn("This node should have a copy of durable value {} but cannot get one: {}", value.brief(), why);
        }
    }

    /** Copies the values of this node, which leaves, to the nodes that should keep them. Returns the values that could not be copied. */
    private List<DurableValue> handOver(Map<String, DurableValue> wanted, Map<String, Long> here) {
        var left = new ArrayList<DurableValue>();
        for (DurableValue value : wanted.values()) {
            if (!here.containsKey(value.sha256())) continue;
            try {
                List<ProcessId> others = others(value);
                for (ProcessId node : others.subList(0, Math.min(CopyRules.COPIES, others.size())))
                    nodes.ask(node, ValueRequest.STORE, value);
            } catch (IOException notNow) {
                LOG.debug("Durable value {} is not copied to another node yet", value.brief(), notNow);
                left.add(value);
            }
        }
        return left;
    }

    @Override
    public void close() {
        checks.shutdownNow();
    }
}
