package io.mobula.python.worker;

import io.mobula.python.protocol.Message;
import io.mobula.python.values.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The functions and classes that one worker has, each with the number of its calls. Thread safe. */
public final class SentCodes {

    /** Both ends forget all code when it has this many versions. */
    private static final int MAX_CODES = 64;

    private final Map<Long, Integer> calls = new HashMap<>();

    /** Counts a call. The value is asked for only if the worker lacks it. */
    public synchronized Message.Code forCall(long id, Supplier<Value> value) {
        Optional<Value> sent = calls.containsKey(id) ? Optional.empty() : Optional.of(value.get());
        boolean replacesOthers = sent.isPresent() && calls.size() == MAX_CODES;
        if (replacesOthers) calls.clear();
        calls.merge(id, 1, Integer::sum);
        return new Message.Code(id, sent, replacesOthers);
    }

    public synchronized int callsOf(long id) {
        return calls.getOrDefault(id, 0);
    }
}
