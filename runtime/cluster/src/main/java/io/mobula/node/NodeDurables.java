package io.mobula.node;

import io.mobula.code.BlobSource;
import io.mobula.code.CodeStore;
import io.mobula.code.Sha256;
import io.mobula.config.DurableConfig;
import io.mobula.config.MobulaConfig;
import io.mobula.control.client.ControlClient;
import io.mobula.core.control.ValueQuestion;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.NodeValues;
import io.mobula.journal.KeptFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks for the durable values that must be kept: the files of runs, the captures of living actors' factories, and the code of jobs with detached actors, which must survive the loss of the home node. */
final class NodeDurables {
    private static final Duration JOURNAL_LIMIT = Duration.ofSeconds(5);
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(5);

    private final ControlClient control;
    private final CodeStore code;

    private NodeDurables(ControlClient control, CodeStore code) {
        this.control = control;
        this.code = code;
    }

    static NodeValues open(MobulaConfig config, PeerLinks peers, ControlClient control, CodeStore code)
            throws IOException {
        var log = new NodeDurables(control, code);
        DurableConfig durable = config.durable();
        var settings = new NodeValues.Settings(
                durable.folder(), durable.capacityBytes(), durable.minFreeBytes(), durable.unclaimed());
        BlobSource here = code;
        String name = config.node().name();
        KeptFiles files = peers.journal().keptFiles(JOURNAL_LIMIT);
        return NodeValues.open(
                settings,
                new NodeValues.Place(peers.nodes(), control.self(), name, here),
                log::askLeader,
                copies -> keptByRuns(files, name, copies));
    }

    private static Optional<List<DurableValue>> keptByRuns(KeptFiles journal, String node, Set<String> copies) {
        return journal.concerning(node, copies)
                .map(files -> files.stream()
                        .filter(file -> Sha256.isName(file.sha256()))
                        .map(file -> new DurableValue(file.sha256(), file.sizeBytes()))
                        .toList());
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
}
