package io.mobula.control;

import io.mobula.control.log.ControlLog;
import io.mobula.control.log.LogStatus;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.control.Replica;
import io.mobula.core.control.ReplicaRules;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Decides at the leader which nodes keep a replica of the control log. It adds replicas that offer themselves and are wanted, and performs changes that operators request, one at a time.
 *
 * <p>Thread safety: confined to the leader's actor.
 */
final class ReplicaManager {
    /** A requested change is dropped when the request was not repeated for this long. */
    private static final long REQUEST_AGE_MAX_NANOS = 5_000_000_000L;

    /** A replica that has been silent for longer cannot become the next leader. */
    private static final long SUCCESSOR_SILENCE_MAX_MILLIS = 1_000;

    /** A replica that has been silent for longer is replaced when a new node with its name offers one. */
    private static final long LOST_AFTER_MILLIS = 5_000;

    private final ControlLog log;
    private final String own;

    /** Replicas that have offered themselves since the last change, by address. */
    private final Map<String, Replica> offers = new HashMap<>();

    private Optional<Wanted> wanted = Optional.empty();
    private long askedNanos;
    private boolean changing;

    /** A change that an operator requested and that is not finished. */
    private record Wanted(
            UUID request, Collection<String> leaving, Collection<String> joining, Consumer<OperationAnswer> answer) {}

    /** @param own address of the leader's node */
    ReplicaManager(ControlLog log, String own) {
        this.log = log;
        this.own = own;
    }

    /** The answer to a replica that offers itself. */
    enum Verdict {
        /** The replica is a member, or will be added soon. */
        WAIT,
        /** The replica should be deleted. */
        NOT_WANTED
    }

    /**
     * Handles the offer of a replica.
     *
     * @param keepers the control nodes of a new cluster whose log is still empty; otherwise empty
     */
    Verdict offered(Replica replica, Collection<String> keepers) {
        List<Replica> group = log.status().group();
        boolean known = group.contains(replica)
                || ReplicaRules.returned(group, replica).isPresent()
                || ReplicaRules.predecessor(group, replica).isPresent()
                || keepers.contains(replica.contact())
                || wanted.map(one -> one.joining().contains(replica.contact())).orElse(false);
        if (known) {
            offers.put(replica.contact(), replica);
            return Verdict.WAIT;
        }
        offers.remove(replica.contact()); // if its node is wanted later, it creates a new replica
        return log.journalNeeds(replica) ? Verdict.WAIT : Verdict.NOT_WANTED;
    }

    /** Starts the next change of the replicas, if one is due. The caller must call {@link #changed} when it has ended. */
    Optional<CompletionStage<Void>> next(Collection<String> keepers) {
        if (changing) return Optional.empty();
        List<Replica> group = log.status().group();
        Optional<List<Replica>> target = target(group, keepers);
        if (target.isEmpty()) return Optional.empty();
        changing = true;
        return Optional.of(log.change(group, target.get()));
    }

    private Optional<List<Replica>> target(List<Replica> group, Collection<String> keepers) {
        for (Replica replica : offers.values()) {
            Optional<List<Replica>> returned = ReplicaRules.returned(group, replica)
                    .or(() -> ReplicaRules.succeeded(group, replica, this::isLost));
            if (returned.isPresent()) return returned;
        }
        if (!keepers.isEmpty()) return ReplicaRules.founded(group, keepers, offers);
        return wanted.flatMap(one -> ReplicaRules.grown(group, one.leaving(), one.joining(), offers));
    }

    private boolean isLost(Replica member) {
        LogStatus.Follower follower = log.status().followers().get(member.id());
        return follower != null && follower.silentMillis() > LOST_AFTER_MILLIS;
    }

    void changed() {
        changing = false;
        offers.clear(); // replicas that are still no members offer themselves again
    }

    /** True once all control nodes of a new cluster have a replica in the group. */
    boolean isFounded(Collection<String> keepers) {
        var contacts = new LinkedHashSet<String>();
        for (Replica replica : log.status().group()) contacts.add(replica.contact());
        return contacts.containsAll(keepers);
    }

    /** Addresses of nodes that should get a replica and have not offered one yet. */
    Collection<String> nodesWithoutOffer() {
        return wanted.map(one -> one.joining().stream()
                        .filter(contact -> !offers.containsKey(contact) && !isMember(contact))
                        .toList())
                .orElse(List.of());
    }

    private boolean isMember(String contact) {
        return log.status().group().stream().anyMatch(one -> one.contact().equals(contact));
    }

    /** Starts a change that an operator requested, and answers when it is done. A repetition of the running request only keeps it alive. */
    void change(
            UUID request,
            Operation.Change change,
            ControlState state,
            long nowNanos,
            Consumer<OperationAnswer> answer) {
        if (wanted.isPresent() && wanted.get().request().equals(request)) {
            askedNanos = nowNanos;
            return;
        }
        List<Replica> group = log.status().group();
        var leaving = new LinkedHashSet<String>();
        var joining = new LinkedHashSet<String>();
        for (String name : change.remove()) {
            Optional<Replica> member = member(name, state);
            if (member.isEmpty()) {
                // The node has no replica any more, perhaps because a former leader handled this same request.
                if (isKnown(name, state)) continue;
                answer.accept(unknown(name, state));
                return;
            }
            leaving.add(member.get().contact());
        }
        for (String name : change.add()) {
            Optional<String> contact = contact(name, state);
            if (contact.isEmpty()) {
                answer.accept(unknown(name, state));
                return;
            }
            joining.add(contact.get());
        }
        long staying =
                group.stream().filter(one -> !leaving.contains(one.contact())).count();
        long added = joining.stream()
                .filter(contact -> leaving.contains(contact) || !isMember(contact))
                .count();
        Optional<String> objection = ReplicaRules.objection((int) (staying + added));
        if (objection.isPresent()) {
            answer.accept(new OperationAnswer.Refused(
                    "The replicas of the control log stay as they are (" + group.size() + "): " + objection.get()
                            + ". Choose the nodes so that an odd number of replicas remains"));
            return;
        }
        if (staying == 0) {
            answer.accept(new OperationAnswer.Refused("One of the present control nodes must stay, to lead during the"
                    + " change. To replace the only one, add two nodes first"));
            return;
        }
        if (wanted.isPresent()) {
            answer.accept(new OperationAnswer.Refused(
                    "Another change of the control log's replicas is still running. Try again when it has finished"));
            return;
        }
        askedNanos = nowNanos;
        wanted = Optional.of(new Wanted(request, leaving, joining, answer));
    }

    /** Answers the operator if the requested change is complete. */
    void answerIfDone(ControlState state) {
        if (wanted.isEmpty() || changing) return;
        Wanted one = wanted.get();
        boolean here = one.joining().stream().allMatch(this::isMember);
        boolean gone = one.leaving().stream().noneMatch(this::isMember);
        if (!here || !gone) return;
        wanted = Optional.empty();
        one.answer().accept(report(state));
    }

    /** Drops the requested change if its request was not repeated: nobody waits for the answer any more. */
    void expire(long nowNanos) {
        if (nowNanos - askedNanos > REQUEST_AGE_MAX_NANOS) wanted = Optional.empty();
    }

    /** True if the leader's own replica should be removed. It must hand over the lead first. */
    boolean removesLeader() {
        return wanted.map(one -> one.leaving().contains(own)).orElse(false);
    }

    /** The best next leader: the replica with the most entries among those that answer and stay in the group. */
    Optional<Replica> successor() {
        LogStatus status = log.status();
        Collection<String> leaving = wanted.map(Wanted::leaving).orElse(List.of());
        Optional<Replica> best = Optional.empty();
        long furthest = -1;
        for (Replica one : status.group()) {
            LogStatus.Follower follower = status.followers().get(one.id());
            if (follower == null
                    || leaving.contains(one.contact())
                    || follower.silentMillis() > SUCCESSOR_SILENCE_MAX_MILLIS) continue;
            if (follower.matched() > furthest) {
                furthest = follower.matched();
                best = Optional.of(one);
            }
        }
        return best;
    }

    /** The replica of a node, found by the node's name or by its address. */
    Optional<Replica> member(String name, ControlState state) {
        Optional<String> contact = contact(name, state);
        return log.status().group().stream()
                .filter(one -> contact.equals(Optional.of(one.contact()))
                        || one.contact().equals(name)
                        || one.node().equals(Optional.of(name)))
                .findFirst();
    }

    private static Optional<String> contact(String name, ControlState state) {
        for (ControlState.Member member : state.members().values())
            if (member.node().name().equals(name)) return Optional.of(MembershipSystem.addressOf(member.member()));
        return Optional.empty();
    }

    private static boolean isKnown(String name, ControlState state) {
        return state.identities().containsKey(name);
    }

    static OperationAnswer.Refused unknown(String name, ControlState state) {
        List<String> names = state.members().values().stream()
                .map(member -> member.node().name())
                .toList();
        return new OperationAnswer.Refused(
                "The cluster has no living node " + name + ". Its nodes are " + String.join(", ", names));
    }

    OperationAnswer.Reported report(ControlState state) {
        LogStatus status = log.status();
        var names = new HashMap<String, String>();
        for (Map.Entry<ProcessId, ControlState.Member> one : state.members().entrySet())
            names.put(
                    MembershipSystem.addressOf(one.getValue().member()),
                    one.getValue().node().name());
        var keepers = new ArrayList<OperationAnswer.Keeper>();
        for (Replica one : status.group()) {
            boolean leads = one.id().equals(status.self());
            LogStatus.Follower follower =
                    status.followers().getOrDefault(one.id(), new LogStatus.Follower(status.applied(), 0));
            keepers.add(new OperationAnswer.Keeper(
                    names.getOrDefault(one.contact(), one.node().orElse(one.contact())),
                    one.contact(),
                    one.id(),
                    leads,
                    leads ? status.applied() : follower.matched(),
                    leads ? 0 : follower.silentMillis()));
        }
        return new OperationAnswer.Reported(names.getOrDefault(own, own), status.term(), keepers);
    }
}
