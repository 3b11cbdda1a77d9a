package io.mobula.durable;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.code.Blob;
import io.mobula.code.BlobFetcher;
import io.mobula.code.BlobFiles;
import io.mobula.code.BlobSource;
import io.mobula.code.Manifest;
import io.mobula.code.Sha256;
import io.mobula.core.control.ClusterView;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;

/** {@link DurableValues} of one process. A node keeps copies itself and answers requests of other processes. An executor reads the copies of its node. A driver fetches a value each time that it loads it. */
public final class ProcessValues implements DurableValues, BlobSource {
    /** Most nodes to ask before the save of a value fails. */
    private static final int MOST_ASKED = 5;

    private final PeerNodes nodes;
    private final ProcessId self;
    private final Optional<Path> folder;
    private final Optional<NodeValues> own;

    /** Values that this process is saving, from which nodes read them, by hash. */
    private final Map<String, Blob> sending = new ConcurrentHashMap<>();

    private ProcessValues(PeerNodes nodes, ProcessId self, Optional<Path> folder, Optional<NodeValues> own) {
        this.nodes = nodes;
        this.self = self;
        this.folder = folder;
        this.own = own;
    }

    public static ProcessValues ofDriver(PeerNodes nodes, ProcessId self) {
        return new ProcessValues(nodes, self, Optional.empty(), Optional.empty());
    }

    /** @param folder the folder in which the executor's node keeps values */
    public static ProcessValues ofExecutor(PeerNodes nodes, ProcessId self, Path folder) {
        return new ProcessValues(nodes, self, Optional.of(folder), Optional.empty());
    }

    public static ProcessValues ofNode(PeerNodes nodes, ProcessId self, NodeValues own) {
        return new ProcessValues(nodes, self, Optional.of(own.folder()), Optional.of(own));
    }

    /** Finds a value that this process keeps or is saving. */
    @Override
    public Optional<Blob> find(String sha256) {
        return Optional.ofNullable(sending.get(sha256)).or(() -> own.flatMap(node -> node.find(sha256)));
    }

    /**
     * Fulfils a request of another process. Returns when it is done.
     *
     * @param asker reads from the process that sent the request, which may have the value's bytes
     */
    public void fulfil(ValueRequest request, DurableValue value, BlobFetcher asker) throws IOException {
        if (own.isEmpty()) throw new IOException(self + " keeps no durable values, because it is not a node");
        own.get().fulfil(request, value, asker);
    }

    private void ask(ProcessId node, ValueRequest request, DurableValue value) throws IOException {
        if (own.isPresent() && node.equals(self)) own.get().fulfil(request, value, this::copySending);
        else nodes.ask(node, request, value);
    }

    private void copySending(Manifest.Entry wanted, OutputStream into) throws IOException {
        Blob blob = sending.get(wanted.sha256());
        if (blob == null) throw new IOException("this node does not have it");
        blob.copyTo(into);
    }

    @Override
    public DurableValue save(Blob bytes) {
        DurableValue value = new DurableValue(hash(bytes), bytes.sizeBytes());
        sending.put(value.sha256(), bytes);
        try {
            Optional<String> refusals = ask(value);
            if (refusals.isEmpty()) return value;
            throw new ObjectStoreFullException(
                    ErrorCode.DURABLE_STORE_FULL,
                    "A value of %,d bytes could not be saved on %d nodes, so that it outlives this program: %s. Free space on these nodes, or let the factory or the step load the data itself"
                            .formatted(value.sizeBytes(), CopyRules.COPIES, refusals.get()),
                    null);
        } finally {
            sending.remove(value.sha256(), bytes);
        }
    }

    /** The name that these bytes have as a value. */
    public static String hash(Blob bytes) {
        try {
            return Sha256.of(bytes);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void claim(DurableValue value) {
        ask(value).ifPresent(refusals -> {
            throw lost(value, refusals);
        });
    }

    @Override
    public void unclaim(DurableValue value) {
        for (ClusterView.Node node :
                ranked(value).stream().limit(CopyRules.COPIES).toList()) {
            try {
                ask(node.process(), ValueRequest.UNCLAIM, value);
            } catch (IOException _) {
                // The claim on that node expires by itself.
            }
        }
    }

    /** Asks nodes to save the value until one has done so. Returns empty on success, and otherwise the reasons of all refusals. */
    private Optional<String> ask(DurableValue value) {
        var refusals = new StringJoiner("; ");
        List<ClusterView.Node> ranked = ranked(value);
        if (ranked.isEmpty()) return Optional.of("there is no node");
        for (ClusterView.Node node : ranked.subList(0, Math.min(MOST_ASKED, ranked.size()))) {
            try {
                ask(node.process(), ValueRequest.SAVE, value);
                return Optional.empty();
            } catch (IOException refused) {
                refusals.add(node.name() + ": " + refused.getMessage());
            }
        }
        return Optional.of(refusals.toString());
    }

    private List<ClusterView.Node> ranked(DurableValue value) {
        ClusterView view = nodes.view();
        var byName = new HashMap<String, ClusterView.Node>();
        for (ClusterView.Node node : view.nodes())
            if (!view.isToldToLeave(node.process())) byName.put(node.name(), node);
        return CopyRules.ranked(value, byName.keySet()).stream()
                .map(byName::get)
                .toList();
    }

    @Override
    public MemorySegment load(DurableValue value) {
        if (folder.isEmpty()) return download(value);
        Path file = folder.get().resolve(value.sha256());
        try {
            ask(self.node(), ValueRequest.LOAD, value);
            return map(file);
        } catch (IOException notThere) {
            throw lost(value, String.valueOf(notThere.getMessage()));
        }
    }

    /** Fetches the value from the first node that can provide it. */
    private MemorySegment download(DurableValue value) {
        var refusals = new StringJoiner("; ").setEmptyValue("there is no node");
        for (ClusterView.Node node : ranked(value).stream().limit(MOST_ASKED).toList()) {
            try {
                ask(node.process(), ValueRequest.LOAD, value);
                return download(value, nodes.bytesOf(node.process()));
            } catch (IOException refused) {
                refusals.add(node.name() + ": " + refused.getMessage());
            }
        }
        throw lost(value, refusals.toString());
    }

    /** Uses a temporary file, so that the bytes take no heap beside the decoded value. */
    private static MemorySegment download(DurableValue value, BlobFetcher node) throws IOException {
        Path file = Files.createTempFile("mobula-value-", BlobFiles.TEMPORARY);
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                node.fetch(new Manifest.Entry(value.brief(), value.sha256(), value.sizeBytes()), out);
            }
            MemorySegment bytes = map(file);
            if (!Sha256.of(new Blob.InSegment(bytes)).equals(value.sha256()))
                throw new IOException("its copy is damaged");
            return bytes;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Maps the file until the segment is garbage-collected. The mapping stays valid if the file is deleted. */
    static MemorySegment map(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto());
        }
    }

    private static ObjectLostException lost(DurableValue value, String why) {
        return new ObjectLostException(
                ErrorCode.OBJECT_LOST,
                "Durable value %s (%,d bytes) cannot be read from any node: %s. Start the nodes that have it. If they are lost, deploy again, start the actor again, or retry the run from the step that made the value"
                        .formatted(value.brief(), value.sizeBytes(), why),
                null);
    }
}
