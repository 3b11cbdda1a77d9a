package io.mobula.node;

import io.mobula.api.spi.SavedValue;
import io.mobula.code.BlobSource;
import io.mobula.code.CodeStore;
import io.mobula.code.Sha256;
import io.mobula.config.DurableConfig;
import io.mobula.config.MobulaConfig;
import io.mobula.control.ControlClient;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ValueQuestion;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.NodeValues;
import io.mobula.journal.KeptFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Tracks the durable values that must be kept: the files of runs, the captures of living actors' factories, and the code of jobs with detached actors, which must survive the loss of the home node. */
final class NodeDurables {
    private static final Duration JOURNAL_LIMIT = Duration.ofSeconds(5);
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(5);

    private final ControlClient control;
    private final CodeStore code;

    /** The durable values that each living actor needs. */
    private final Map<ActorId, List<DurableValue>> values = new ConcurrentHashMap<>();

    /** The job of each living detached actor. */
    private final Map<ActorId, ProcessId> jobs = new ConcurrentHashMap<>();

    /** The class paths of those jobs, once read from the control log. */
    private final Map<ProcessId, List<DurableValue>> classPaths = new ConcurrentHashMap<>();

    private NodeDurables(ControlClient control, CodeStore code) {
        this.control = control;
        this.code = code;
    }

    static NodeValues open(MobulaConfig config, PeerLinks peers, ControlClient control, CodeStore code)
            throws IOException {
        var log = new NodeDurables(control, code);
        control.subscribe(log::heard);
        DurableConfig durable = config.durable();
        var settings = new NodeValues.Settings(
                durable.folder(), durable.capacityBytes(), durable.minFreeBytes(), durable.unclaimed());
        BlobSource here = code;
        String name = config.node().name();
        KeptFiles files = peers.journal().keptFiles(JOURNAL_LIMIT);
        return NodeValues.open(
                settings,
                new NodeValues.Place(peers.nodes(), control.self(), name, here),
                log::named,
                copies -> log.keptByRuns(files, name, copies));
    }

    private Optional<List<DurableValue>> keptByRuns(KeptFiles journal, String node, Set<String> copies) {
        Optional<Set<SavedValue.File>> answer =
                control.hasProtocol(KeptFiles.SHARES_SINCE_PROTOCOL) ? journal.concerning(node, copies) : journal.all();
        return answer.map(files -> files.stream()
                .filter(file -> Sha256.isName(file.sha256()))
                .map(file -> new DurableValue(file.sha256(), file.sizeBytes()))
                .toList());
    }

    private void heard(ControlEvent event) {
        if (!(event instanceof ControlEvent.Directed(var change))) return;
        for (ActorRecord actor : change.actors()) {
            if (actor.isDead()) {
                values.remove(actor.id());
                jobs.remove(actor.id());
                continue;
            }
            if (!actor.spec().values().isEmpty())
                values.put(actor.id(), actor.spec().values());
            if (actor.spec().detached()) jobs.put(actor.id(), actor.spec().job());
        }
    }

    private Optional<List<DurableValue>> named(NavigableSet<String> copies) {
        return control.followsDetachedJobs() ? Optional.of(ofFollowedJobs()) : askLeader(copies);
    }

    private Optional<List<DurableValue>> askLeader(NavigableSet<String> copies) {
        var named = new ArrayList<DurableValue>();
        Optional<ValueQuestion> next = Optional.of(ValueQuestion.about(copies));
        try {
            while (next.isPresent()) {
                List<DurableValue> part = control.namedValues(next.get())
                        .toCompletableFuture()
                        .get(LEADER_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
                named.addAll(part);
                next = next.get().next(part, copies);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException unanswered) {
            return Optional.empty();
        }
        // Every node has its own libraries. Copies stay, because an actor may have captured the same bytes.
        named.removeIf(value -> code.isLocalJar(value.sha256()) && !copies.contains(value.sha256()));
        return Optional.of(named);
    }

    private List<DurableValue> ofFollowedJobs() {
        Set<ProcessId> living = new HashSet<>(jobs.values());
        classPaths.keySet().retainAll(living);
        for (ProcessId job : living) if (!classPaths.containsKey(job)) lookUp(job);
        var named = new ArrayList<DurableValue>();
        values.values().forEach(named::addAll);
        classPaths.values().forEach(named::addAll);
        return named;
    }

    /** Reads the job's class path from the control log. After a failure, the next check tries again. */
    private void lookUp(ProcessId job) {
        var _ = control.job(job).thenAccept(spec -> {
            List<DurableValue> parts = spec.code().entries().stream()
                    .filter(entry -> !code.isLocalJar(entry.sha256())) // every node has those anyway
                    .map(entry -> new DurableValue(entry.sha256(), entry.sizeBytes()))
                    .toList();
            classPaths.put(job, parts);
        });
    }
}
