package io.mobula.cluster;

import io.mobula.api.ActorContext;
import io.mobula.api.Restorable;
import io.mobula.api.TaskContext;
import io.mobula.api.TimerListener;
import java.io.Serializable;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A list that only grows. Its values are in a saved map, and their number and hash in its snapshot. Other builds call its public methods. */
public final class Ledger implements Restorable<Ledger.State>, TimerListener {
    /** A timer appends its name with this prefix. */
    static final String TIMER = "timer/";

    /** The number of paddings after which the first is replaced. */
    static final int PADDINGS = 300;

    public static final class State implements Serializable {
        private static final long serialVersionUID = 1L;

        int size;
        long hash;
    }

    /** The first values of a ledger. */
    public record Prefix(int size, long hash) implements Serializable {
        static final Prefix EMPTY = new Prefix(0, 0);

        Prefix and(String value) {
            return new Prefix(size + 1, hash * 1_000_003 + value.hashCode());
        }
    }

    public record Place(String node, long pid) implements Serializable {}

    private final Map<String, String> values = ActorContext.current().savedMap("values");
    private final Map<String, byte[]> paddings = ActorContext.current().savedMap("paddings");
    private final int paddingBytes;
    private State state = new State();

    /** @param paddingBytes the further bytes that each append saves, so that files are written and merged */
    Ledger(int paddingBytes) {
        this.paddingBytes = paddingBytes;
    }

    /** Returns the ledger as it was before. */
    public Prefix append(String value) {
        Prefix before = read();
        values.put("%09d".formatted(before.size), value);
        paddings.put("" + before.size % PADDINGS, padding(before.size));
        state.size++;
        state.hash = before.and(value).hash;
        return before;
    }

    public Prefix appendWithTimer(String value, Duration delay) {
        ActorContext.current().setTimer(value, delay);
        return append(value);
    }

    public Prefix read() {
        if (values.size() != state.size)
            throw new IllegalStateException("The map has " + values.size() + " values, the snapshot " + state.size);
        return new Prefix(state.size, state.hash);
    }

    /** All values, provided that the paddings are right. */
    public List<String> values() {
        for (int index = Math.max(0, state.size - PADDINGS); index < state.size; index++)
            if (!Arrays.equals(padding(index), paddings.get("" + index % PADDINGS)))
                throw new IllegalStateException("The padding of value " + index + " is wrong");
        return List.copyOf(values.values());
    }

    private byte[] padding(int index) {
        var bytes = new byte[paddingBytes];
        new Random(index).nextBytes(bytes);
        return bytes;
    }

    public Place place() {
        return new Place(TaskContext.current().node(), ProcessHandle.current().pid());
    }

    public String build() {
        return "first";
    }

    @Override
    public void onTimer(String name) {
        append(TIMER + name);
    }

    @Override
    public State snapshot() {
        return state;
    }

    @Override
    public void restore(State saved) {
        state = saved;
    }
}
