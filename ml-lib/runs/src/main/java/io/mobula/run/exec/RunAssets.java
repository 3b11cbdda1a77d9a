package io.mobula.run.exec;

import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.MadeWith;
import io.mobula.run.asset.Producer;
import io.mobula.run.asset.ProducerFacts;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.asset.ScheduledInputs;
import io.mobula.run.asset.WantedFacts;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.Registration;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordJournal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * The versions of assets that the steps of one run have read and made. They are entries in the run's history, so a new
 * decider knows them too.
 *
 * <p>Thread safety: any thread.
 */
final class RunAssets {
    private static final Logger LOG = LoggerFactory.getLogger(RunAssets.class);
    private static final int MAX_JSON_INPUT_BYTES = 1 << 20;

    private record Timed<T>(T value, long atMillis) {
        Timed<T> orLater(Timed<T> other) {
            return other.atMillis >= atMillis ? other : this;
        }
    }

    final AssetStore store;
    final ReadsOfSteps reads = new ReadsOfSteps();

    /** The versions in the latest entry for each path without numbers, such as {@code fit/train!made}. */
    private final Map<String, Timed<Map<String, String>>> entries = new ConcurrentHashMap<>();

    private final Map<String, Timed<String>> made = new ConcurrentHashMap<>();

    private record RunInput(String json, List<String> usual) {}

    private volatile @Nullable RunInput input;

    RunAssets(RecordJournal journal) {
        this.store = new AssetStore(journal);
    }

    /** Notes an entry that an earlier decider has written. */
    void inherit(StepHistory step) {
        TaskAssets.versionsIn(step.began()).ifPresent(versions -> note(step.path(), versions, step.firstMillis()));
        reads.add(step);
    }

    void note(String path, Map<String, String> versions, long atMillis) {
        entries.merge(StepPaths.label(path), new Timed<>(versions, atMillis), Timed::orLater);
        if (path.endsWith(TaskAssets.MADE))
            versions.forEach((asset, version) -> made.merge(asset, new Timed<>(version, atMillis), Timed::orLater));
    }

    /** The versions in an entry; none if its step has not run. */
    Map<String, String> versions(String source) {
        return Optional.ofNullable(entries.get(source)).map(Timed::value).orElse(Map.of());
    }

    /** The latest version of the asset that this run has made. */
    Optional<String> made(String asset) {
        return Optional.ofNullable(made.get(asset)).map(Timed::value);
    }

    /** The producer with the fingerprint of a version that the step of this scope makes. Plain code has only its reads. */
    Producer describe(Producer producer, Scope scope, String asset, StepReads used) {
        return producer.with(madeWith(scope, asset)).withReads(Optional.of(used));
    }

    /** A hash of the steps without assets before the step of this scope, and of the inputs that reach them. */
    String earlierWork(Scope scope, String asset) {
        return madeWith(scope, asset)
                .map(facts -> facts.fixed().only(fact -> !fact.step().isEmpty()).hash()
                        + facts.inputs().hash())
                .orElse("");
    }

    private Optional<MadeWith> madeWith(Scope scope, String asset) {
        return scope.producer.facts(asset).map(facts -> {
            RunInput given = facts.inputs().isEmpty() ? new RunInput(ScheduledInputs.NONE, List.of()) : input(scope);
            return MadeWith.of(asRegistered(scope, asset, facts), given.json, given.usual);
        });
    }

    /**
     * A run of the registered code takes the registration's view of its libraries and static fields. They may look
     * different in each process, and then no refresh could make the asset fresh.
     */
    private ProducerFacts asRegistered(Scope scope, String asset, ProducerFacts facts) {
        if (facts.used().orElse(StoredFingerprint.EMPTY).facts().isEmpty()) return facts;
        String workflow = scope.run.identity.workflow();
        Optional<Integer> current = Registration.current(store.journal(), workflow)
                .value()
                .flatMap(Registration::version)
                .map(Registration.Version::number);
        if (current.isEmpty() || !current.equals(scope.run.version())) return facts;
        return new RecipeStore(store.journal())
                .of(workflow).stream()
                        .filter(recipe -> recipe.asset().equals(asset))
                        .flatMap(recipe -> recipe.producers().stream())
                        .filter(registered -> registered.step().equals(facts.step()))
                        .map(registered -> facts.withUsed(registered.used()))
                        .findFirst()
                        .orElse(facts);
    }

    private RunInput input(Scope scope) {
        RunInput known = input;
        if (known != null) return known;
        List<String> usual = new WantedFacts(store.journal())
                .input(scope.run.identity.workflow())
                .jsons();
        known = new RunInput(inputJson(scope), usual);
        input = known;
        return known;
    }

    /** A program's input that has no form in JSON counts by its bytes. */
    private static String inputJson(Scope scope) {
        Value saved = scope.run.start.input();
        Object value = scope.load(saved);
        if (scope.run.start.isJson()) return (String) Objects.requireNonNull(value);
        try {
            if (saved.sizeBytes() <= MAX_JSON_INPUT_BYTES) return JsonInput.MAPPER.writeValueAsString(value);
        } catch (JacksonException noJson) {
            LOG.debug("The input of run {} has no form in JSON", scope.run.id, noJson);
        }
        return '"' + new HashInput().value(saved).sha256() + '"';
    }

    /** Drops old versions. If that fails, the next version of the asset tries again. */
    void trim(String asset) {
        var own = new AssetStore(store.journal().monotonic());
        try {
            if (!own.needsTrim(asset)) return;
            synchronized (this) {
                own.trim(asset);
            }
        } catch (RuntimeException unavailable) {
            LOG.debug("Could not drop old versions of asset {}", asset, unavailable);
        }
    }
}
