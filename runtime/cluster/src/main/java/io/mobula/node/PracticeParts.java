package io.mobula.node;

import io.mobula.api.resource.Bytes;
import io.mobula.code.CodeStore;
import io.mobula.config.MobulaConfig;
import io.mobula.core.message.Demand;
import io.mobula.executor.BodyInvoker;
import io.mobula.output.PendingLines;
import io.mobula.output.TaskOutputs;
import io.mobula.session.setup.NodeSessions;
import io.mobula.warmup.ExecutorParts;
import io.mobula.watch.JobReporter;
import io.mobula.watch.SpanRing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** The parts for a spare executor's warm-up. They write to a folder of their own, so that no practice task is ever listed or blamed. */
final class PracticeParts implements ExecutorParts {
    private static final int SPANS = 256;
    private static final int MAX_BYTES = 1 << 20;

    private final Demand capacity;
    private final Path folder;
    private final List<Path> jars = ClusterAccess.ownJars();
    private final CodeStore code;
    private final SpanRing spans;
    private final TaskOutputs outputs;

    PracticeParts(MobulaConfig config) throws IOException {
        capacity = Capacity.of(config.node());
        folder = config.node().dataDir().resolve("warm-up");
        code = CodeStore.open(folder.resolve("code"), Bytes.of(MAX_BYTES), jars);
        spans = SpanRing.inFile(folder, SPANS);
        var limits = new TaskOutputs.Limits(MAX_BYTES, MAX_BYTES, new PendingLines.Bound(1, MAX_BYTES));
        outputs = TaskOutputs.open(folder.resolve("output"), 0, limits);
    }

    @Override
    public Demand capacity() {
        return capacity;
    }

    @Override
    public List<Path> jars() {
        return jars;
    }

    @Override
    public CodeStore code() {
        return code;
    }

    @Override
    public BodyInvoker wrap(BodyInvoker bodies) {
        try {
            return RunningBodies.in(folder, bodies);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void observe(NodeSessions sessions) {
        sessions.setOutputs(outputs);
        new JobReporter(sessions.process(), spans, _ -> {}).start();
    }

    @Override
    public void close() {
        outputs.close();
    }
}
