package io.mobula.control.log;

import io.mobula.control.log.JournalMembers.Goal;
import io.mobula.control.log.JournalMembers.Step;
import io.mobula.core.control.Replica;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Creates the journal's Raft group and gives it the members of the control log. It acts only on the leader of the
 * control log, and carries out the steps of {@link JournalMembers}.
 *
 * <p>Thread safety: any thread. All work runs on one thread, so the journal is never created during a change of the
 * control log's members.
 */
final class JournalCoordinator {
    private static final Logger LOG = LazyLogger.of(JournalCoordinator.class);
    private static final Duration CHANGE_LIMIT = Duration.ofMinutes(1);
    private static final long PAUSE_NANOS = 100_000_000;

    private final JournalAdmin admin;
    private final Supplier<LogStatus> control;
    private final ExecutorService thread = Threads.executor("mobula-journal-members");
    private final ConfirmationBatcher absence =
            new ConfirmationBatcher(() -> later(() -> require(JournalMembers.NoJournal.class, decide(goal(false)))));
    private final ConfirmationBatcher creation =
            new ConfirmationBatcher(() -> later(() -> require(JournalMembers.Settled.class, step(goal(true)))));

    /** The members that a running change aims at; empty if none runs. */
    private volatile Set<Replica> changingTo = Set.of();

    /** The control log's term in which this leader found that there is no journal. */
    private volatile long termWithoutJournal = -1;

    private final ConfirmationBatcher repairs = new ConfirmationBatcher(() -> later(this::repair));

    JournalCoordinator(JournalAdmin admin, Supplier<LogStatus> control) {
        this.admin = admin;
        this.control = control;
    }

    /** Completes if a majority of the control nodes has no journal, and fails otherwise. */
    CompletionStage<Void> confirmAbsence() {
        return absence.next();
    }

    CompletionStage<Void> create() {
        return creation.next();
    }

    /**
     * Changes the journal's members, if there is a journal, and then those of the control log. In this order, every
     * member of the control log knows of the journal, and no replica is deleted while the journal needs it.
     */
    CompletionStage<Void> change(List<Replica> to, Supplier<CompletionStage<Void>> changeControl) {
        return later(() -> {
            changingTo = Set.copyOf(to);
            try {
                reach(Set.copyOf(to));
                changeControl
                        .get()
                        .toCompletableFuture()
                        .orTimeout(CHANGE_LIMIT.toSeconds(), TimeUnit.SECONDS)
                        .join();
            } finally {
                changingTo = Set.of();
            }
        });
    }

    private void reach(Set<Replica> wanted) {
        for (long end = System.nanoTime() + CHANGE_LIMIT.toNanos(); ; LockSupport.parkNanos(PAUSE_NANOS)) {
            Step step = step(new Goal(controlMembers(), wanted, false));
            if (step instanceof JournalMembers.Settled || step instanceof JournalMembers.NoJournal) return;
            if (System.nanoTime() - end > 0) throw notNow(step);
        }
    }

    boolean isAdding(Replica replica) {
        return changingTo.contains(replica);
    }

    /**
     * Repairs the group after a lost folder or an unfinished change, and creates it early for a cluster on several hosts.
     * Called regularly; does not block.
     */
    void check(boolean hasReplica) {
        LogStatus now = control.get();
        if (!now.leads()) return;
        boolean isAbsent = !hasReplica && (now.group().size() == 1 || now.term() == termWithoutJournal);
        if (isAbsent && !canLoseAHost(now)) return;
        var _ = repairs.next();
    }

    private void repair() {
        LogStatus now = control.get();
        if (step(goal(canLoseAHost(now))) instanceof JournalMembers.NoJournal) termWithoutJournal = now.term();
    }

    /** Such a cluster must not wait for its first write, because the creation needs all control nodes (JRN-7). */
    private static boolean canLoseAHost(LogStatus status) {
        long hosts = status.group().stream()
                .map(Replica::address)
                .map(address -> address.substring(0, address.lastIndexOf(':')))
                .distinct()
                .count();
        return hosts > 1 && status.group().size() > 2;
    }

    void close() {
        var _ = later(admin::close);
        thread.shutdown();
    }

    private Goal goal(boolean create) {
        Set<Replica> members = controlMembers();
        return new Goal(members, members, create);
    }

    private Set<Replica> controlMembers() {
        LogStatus now = control.get();
        if (!now.leads() || thread.isShutdown()) throw new IllegalStateException("it does not lead");
        return Set.copyOf(now.group());
    }

    private Step decide(Goal goal) {
        var asked = new HashSet<>(goal.control());
        // New members matter only if there is a journal.
        Step first = JournalMembers.next(goal, admin.survey(asked));
        return first instanceof JournalMembers.NoJournal || !asked.addAll(goal.wanted())
                ? first
                : JournalMembers.next(goal, admin.survey(asked));
    }

    /** Decides and carries out one step. */
    private Step step(Goal goal) {
        Step step = decide(goal);
        try {
            switch (step) {
                case JournalMembers.Open(List<Replica> replicas, Set<Replica> members) -> {
                    // This replica comes last: it may ask for votes at once, and the others would log errors.
                    String self = control.get().self();
                    for (Replica replica : replicas.stream()
                            .sorted(Comparator.comparing(one -> one.id().equals(self)))
                            .toList()) admin.open(replica, members);
                    LOG.info(
                            "Opened the journal of runs on {}.",
                            replicas.stream().map(Replica::contact).toList());
                }
                case JournalMembers.Change change -> {
                    admin.change(change);
                    if (change.to().equals(goal.wanted())) return new JournalMembers.Settled();
                }
                case JournalMembers.NoJournal _, JournalMembers.Settled _, JournalMembers.Wait _ -> {}
            }
            return step;
        } catch (IOException e) {
            return new JournalMembers.Wait(String.valueOf(e.getMessage()));
        }
    }

    private static void require(Class<? extends Step> expected, Step step) {
        if (!expected.isInstance(step)) throw notNow(step);
    }

    private static IllegalStateException notNow(Step step) {
        return new IllegalStateException(
                step instanceof JournalMembers.Wait(String reason) ? reason : "it does not lead the journal");
    }

    /** Runs the work on the coordinator's thread. The stage also fails if the thread has ended. */
    private CompletableFuture<Void> later(Runnable work) {
        return CompletableFuture.completedFuture(null).thenRunAsync(work, thread);
    }
}
