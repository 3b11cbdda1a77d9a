package io.mobula.serve.routing;

import io.mobula.serve.core.BatchGroup;
import io.mobula.serve.core.RoutingKey;
import io.mobula.serve.http.Request;
import io.mobula.serve.infer.BadRequest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The rule by which a router finds and uses the keys of one deployment's requests.
 *
 * @param source empty if HTTP requests have no key
 * @param objectPerKey whether each key has its own object, so that each request needs a key and its replica must learn it
 */
public record KeyRule(Optional<KeySource> source, boolean objectPerKey) {
    public static final KeyRule NONE = new KeyRule(Optional.empty(), false);

    private static final int MAX_KEY_BYTES = 1_024;

    /** Says why a text cannot be a key, as the end of a sentence; empty if it can. */
    public static Optional<String> problem(String key) {
        if (key.isEmpty()) return Optional.of("is empty");
        if (key.length() > MAX_KEY_BYTES / 3 && key.getBytes(StandardCharsets.UTF_8).length > MAX_KEY_BYTES)
            return Optional.of("is longer than " + MAX_KEY_BYTES + " bytes");
        for (int i = 0; i < key.length(); i = key.offsetByCodePoints(i, 1)) {
            int type = Character.getType(key.codePointAt(i));
            if (type == Character.CONTROL) return Optional.of("contains a control character");
            if (type == Character.SURROGATE) return Optional.of("is not text in UTF-8");
        }
        return Optional.empty();
    }

    /** Adds the key of an HTTP request, if it has one. Throws {@link BadRequest} if the key is wrong, or missing but needed. */
    public Demands addKey(Demands demands, Request request) {
        if (source.isEmpty()) return demands;
        Optional<String> key = source.get().find(request);
        if (key.isEmpty()) {
            if (objectPerKey) throw new BadRequest("The request has no key: send it in the " + source.get());
            return demands;
        }
        Optional<String> problem = problem(key.get());
        if (problem.isPresent()) throw source.get().refusal(problem.get());
        return demands.withKey(key.map(RoutingKey::of));
    }

    /** The requests of a batch run on one object, so they must have the same key if each key has its own. */
    public BatchGroup narrow(BatchGroup group, Demands demands) {
        if (!objectPerKey || group.max() == 1 || demands.key().isEmpty()) return group;
        return group.onlyFor(demands.key().get());
    }
}
