package io.mobula.xgboost;

import io.mobula.api.resource.Resources;
import io.mobula.train.Worker;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Ranks that share a machine. Rabit would listen on all its addresses, so they do not use it. Rank 0 trains on the
 * {@link GatheredRows}, and tells the other ranks what to report and to return.
 */
final class OneMachine {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|[0:]+:1");

    private final Worker worker;

    private OneMachine(Worker worker) {
        this.worker = worker;
    }

    /** Empty for a single rank, and for ranks on several machines. */
    static Optional<OneMachine> of(Worker worker) {
        long machines = worker.layout().hosts().stream()
                .map(host -> LOOPBACK.matcher(host).matches() ? "localhost" : host)
                .distinct()
                .count();
        return worker.size() > 1 && machines == 1 ? Optional.of(new OneMachine(worker)) : Optional.empty();
    }

    /** The CPUs and the memory of all ranks. */
    Resources resources() {
        Resources each = worker.resources();
        return Resources.cpus(worker.size() * each.amount(Resources.CPU))
                .and(Resources.MEMORY, worker.size() * each.amount(Resources.MEMORY));
    }

    /** Rank 0 calls this before each of its reports. */
    void announce(Round round, Optional<byte[]> checkpoint) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeBoolean(true);
        out.writeInt(round.round());
        out.writeUTF(round.metric());
        Map<String, Double> values = round.values();
        out.writeInt(values.size());
        for (var value : values.entrySet()) {
            out.writeUTF(value.getKey());
            out.writeDouble(value.getValue());
        }
        if (checkpoint.isPresent()) out.write(checkpoint.get());
        var _ = broadcast(bytes.toByteArray());
    }

    /** Rank 0 calls this before it returns the model. */
    void announceEnd(byte[] model) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeBoolean(false);
        out.write(model);
        var _ = broadcast(bytes.toByteArray());
    }

    /** Repeats the reports of rank 0 at another rank, and returns its model. */
    Model follow() throws IOException {
        while (true) {
            var in = new DataInputStream(new ByteArrayInputStream(broadcast(new byte[0])));
            if (!in.readBoolean()) return Model.of(in.readAllBytes());
            int number = in.readInt();
            String metric = in.readUTF();
            Map<String, Double> values = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) values.put(in.readUTF(), in.readDouble());
            Round round = Round.of(number, metric, values);
            byte[] checkpoint = in.readAllBytes();
            if (checkpoint.length == 0) worker.report(round);
            else worker.report(round, checkpoint);
        }
    }

    /** Returns the bytes of rank 0. Collectives carry only numbers, but a broadcast keeps all their bits. */
    private byte[] broadcast(byte[] own) {
        double[] length = {own.length};
        worker.collective().broadcast(length, 0);
        byte[] bytes = Arrays.copyOf(own, (int) length[0]);
        var numbers = new double[Math.ceilDiv(bytes.length, Double.BYTES)];
        MemorySegment.ofArray(numbers).copyFrom(MemorySegment.ofArray(bytes));
        worker.collective().broadcast(numbers, 0);
        MemorySegment.copy(MemorySegment.ofArray(numbers), 0, MemorySegment.ofArray(bytes), 0, bytes.length);
        return bytes;
    }
}
