package io.mobula.link;

import io.mobula.code.BlobFetcher;
import io.mobula.core.control.ClusterView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.PeerNodes;
import io.mobula.durable.ValueRequest;
import io.mobula.store.TransferException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks the cluster's nodes about durable values, over bulk connections. */
public record BulkNodes(BulkLinks links, Function<ProcessId, BlobFetcher> blobs, Supplier<ClusterView> seen)
        implements PeerNodes {
    @Override
    public ClusterView view() {
        return seen.get();
    }

    @Override
    public BlobFetcher bytesOf(ProcessId process) {
        return blobs.apply(process);
    }

    @Override
    public void ask(ProcessId node, ValueRequest request, DurableValue value) throws IOException {
        try {
            links.peer(node).askValue(request, value).get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof TransferException why) throw new IOException(why.detail(), why);
            throw new IOException(failed.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a durable value was transferred");
        }
    }
}
