package io.mobula.workflow.testing;

import io.mobula.api.spi.BodyCode;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Demand;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Values;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The bodies that one test has put in place of tasks. Thread safety: any thread. */
final class Replacements implements AutoCloseable {
    /** The replacements of all open kits. Work is copied on its way to a host, but replacements stay here, so that they share variables with their test. */
    private static final Map<String, Replacements> OPEN = new ConcurrentHashMap<>();

    private static final String UNDO = StepPaths.undo("");

    /** A body that runs the replacement of this name, or nothing if there is none. */
    private record Replaced(String owner, String name, BodyCode method, StepBody original) implements StepBody {
        @Override
        public @Nullable Object run(Values values, AttemptId attempt) throws Throwable {
            Replacement found = Objects.requireNonNull(OPEN.get(owner)).bodies.get(name);
            return found == null
                    ? original.runInstead(() -> null, attempt)
                    : found.run(new Replacement.Attempt(method, original, values, attempt));
        }
    }

    private final String id = UUID.randomUUID().toString();
    private final Map<String, Replacement> bodies = new ConcurrentHashMap<>();
    private final Set<String> used = ConcurrentHashMap.newKeySet();

    void put(String name, Replacement body) {
        OPEN.put(id, this);
        bodies.put(name, body);
    }

    StepBody body(String path, BodyCode method, StepBody original) {
        Optional<String> name = match(path);
        name.ifPresent(used::add);
        boolean undoesReplaced =
                path.endsWith(UNDO) && match(StepPaths.owner(path)).isPresent();
        return name.isPresent() || undoesReplaced ? new Replaced(id, name.orElse(path), method, original) : original;
    }

    Demand demand(String path, Demand planned) {
        return match(path).map(bodies::get).map(found -> found.demand(planned)).orElse(planned);
    }

    private Optional<String> match(String path) {
        String label = StepPaths.label(path);
        return List.of(path, label, label.substring(label.lastIndexOf('/') + 1)).stream()
                .filter(bodies::containsKey)
                .findFirst();
    }

    @Override
    public void close() {
        if (OPEN.remove(id) == null) return;
        List<String> unused = bodies.keySet().stream()
                .filter(name -> !used.contains(name))
                .sorted()
                .toList();
        if (!unused.isEmpty())
            throw new AssertionError(
                    "No task has used the replacements " + unused + ". Correct their names, or remove them");
    }
}
