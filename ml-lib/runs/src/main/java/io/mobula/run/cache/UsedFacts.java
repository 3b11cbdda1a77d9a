package io.mobula.run.cache;

import io.mobula.api.spi.Body;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.KeyFacts;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Values;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a {@link CacheKey} that are known before a run: captured objects, static fields, resources and libraries.
 * The settings of the process are left out, because a registration does not know those of the nodes.
 */
public final class UsedFacts {
    private static final Logger LOG = LoggerFactory.getLogger(UsedFacts.class);

    private UsedFacts() {}

    /**
     * Compare two results with {@link KeyFacts#differences}. If a part cannot be read, the result equals no other.
     *
     * @param standIns replaces the parts of captured values that count in another way
     */
    public static StoredFingerprint of(List<Body> bodies, UnaryOperator<Object> standIns, Values values) {
        if (bodies.isEmpty()) return StoredFingerprint.EMPTY;
        var facts = new KeyFacts("");
        var hash = new HashInput();
        try {
            var contents = new Contents();
            for (Body body : bodies) {
                contents.addCode(body);
                String captured = contents.add(body.captured(), values, standIns);
                hash.text(captured);
                facts.add(KeyFacts.VALUES, captured);
            }
            ReachedProgram program = ReachedProgram.of(bodies.getFirst().code(), contents, List.of(), values);
            program.addTo(hash);
            program.addTo(facts, "code that it may call");
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError unreadable) {
            LOG.warn(
                    "Cannot tell what {} uses, so each registration makes its assets stale: {}. Asset.codeVersion prevents that",
                    bodies.getFirst().taskName(),
                    unreadable.toString());
            hash.text(UUID.randomUUID().toString());
        }
        return facts.fingerprint(hash.sha256());
    }
}
