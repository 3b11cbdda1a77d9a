package io.mobula.run.host;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.HostEntry;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Starts, finds and ends the hosts of one program. On a cluster each host is entered in the journal before it starts,
 * so that the next decider knows whom to ask.
 *
 * @param token the decider's token; a replaced decider can start no host
 */
record HostDirectory(Mobula mobula, RunStorage storage, String program, long token) {

    /** The hosts that earlier deciders have recorded in the journal, each with its node. */
    Map<String, String> inherited() {
        var nodes = new LinkedHashMap<String, String>();
        for (Header<HostEntry> host : journal().headers(stream(""), HostEntry.class))
            nodes.put(
                    host.stream().substring(stream("").length()),
                    host.value().orElseThrow().node());
        return nodes;
    }

    Optional<ActorHandle<StepHost>> find(String name) {
        return mobula.find(StepHost.class, name);
    }

    Optional<ActorHandle<StepHost>> start(String name, String node) {
        var factory = new StepHost.Factory(stream(name), node);
        if (storage.isEmbedded()) return Optional.of(mobula.start(factory));
        if (journal()
                .commit(RecordJournal.setHeader(fenced(), stream(name), new HostEntry(node)))
                .isEmpty()) return Optional.empty();
        return Optional.of(mobula.actor().name(name).onNode(node).detached().start(factory));
    }

    /** Removes a host's entry. Returns false if a newer decider is responsible for the host. */
    boolean remove(String name) {
        return storage.isEmbedded()
                || journal().commit(fenced().delete(stream(name))).isPresent();
    }

    private Transaction fenced() {
        return new Transaction().expect(Streams.DECIDER.of(program), token);
    }

    private String stream(String name) {
        return Streams.HOST.of(program, name);
    }

    private RecordJournal journal() {
        return RecordJournal.of(storage);
    }
}
