package io.mobula.workflow.container;

import io.mobula.api.spi.ThisProgram;
import io.mobula.workflow.Command;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Pulls a tag again, because its registry may have given it to another image. Thread safety: any thread. */
final class MovingTags {
    /** When this process remembers more pulls, it forgets them all. */
    private static final int MAX_REMEMBERED = 10_000;

    private static final Set<List<String>> PULLED = ConcurrentHashMap.newKeySet();
    private static final Map<String, ReentrantLock> LOCKS = new ConcurrentHashMap<>();

    static {
        ThisProgram.resetAtEachEnd(PULLED::clear);
    }

    private MovingTags() {}

    /**
     * The image that the name stands for now; empty if this node has none of that name.
     *
     * @param occasion calls with the same text share one pull, so that the items of a map do not flood the registry
     * @param log is told if the node's image is used because the pull has failed
     */
    static Optional<Image> findCurrent(
            Engine engine, String name, Command.Pull policy, String occasion, Consumer<String> log)
            throws IOException, InterruptedException {
        if (Image.pullOf(name, policy) != Command.Pull.ALWAYS) return engine.find(name);
        ReentrantLock lock = LOCKS.computeIfAbsent(name, _ -> new ReentrantLock());
        lock.lockInterruptibly();
        try {
            Optional<Image> present = engine.find(name);
            List<String> pull = List.of(engine.program().path().toString(), name, occasion);
            if (PULLED.contains(pull)) return present;
            if (present.isPresent() && engine.isFromRegistry(name)) {
                EngineProgram.Answer answer = engine.pull(name);
                if (answer.isSuccess()) present = engine.find(name);
                else
                    log.accept("Warning: could not ask the registry for a newer " + name
                            + ", so the image of this node is used: " + answer.reason());
            }
            if (PULLED.size() >= MAX_REMEMBERED) PULLED.clear();
            PULLED.add(pull);
            return present;
        } finally {
            lock.unlock();
        }
    }
}
