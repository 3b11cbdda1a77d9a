package io.mobula.run.duty;

import io.mobula.run.RunClient;
import io.mobula.run.log.Streams;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * One kind of item that needs no running program, such as triggers.
 *
 * @param workers makes the worker for the item with this name
 */
public record Duty(String kind, BiFunction<RunClient, String, Worker> workers) {
    /** The stream of an item. The item has a worker for as long as the stream exists. */
    public static String stream(String kind, String name) {
        return Streams.DUTY.of(kind, name);
    }

    /** The name of the item with this stream; empty if the item is of another kind. */
    Optional<String> nameIn(String stream) {
        String prefix = stream(kind, "");
        return stream.startsWith(prefix) ? Optional.of(stream.substring(prefix.length())) : Optional.empty();
    }
}
