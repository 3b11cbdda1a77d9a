package io.mobula.run.exec;

import io.mobula.run.cache.ArgumentDigests;
import io.mobula.run.cache.CacheKey;
import io.mobula.run.cache.SharedCache;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunWarnings;
import io.mobula.run.log.StepCache;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and stores the cached result of one task. Confined to its thread. */
final class TaskCache {
    private static final Logger LOG = LoggerFactory.getLogger(TaskCache.class);

    /** A result to reuse, and the events to write after the step's end. */
    record Hit(Value value, StepReads reads, List<RunEvent> events) {}

    private final Scope scope;
    private final TaskCode.Saved code;
    private final AssetOutputs outputs;
    private final TaskPlaces places;
    private final TaskReads reads;
    private final StepCache store;
    private final CacheFacts facts;
    /** The warnings that wait for the beginning of the attempt, so that they become a part of its output. */
    private final List<RunEvent> warnings = new ArrayList<>();

    private Optional<CacheKey> key = Optional.empty();
    private boolean isKeyMade;
    /** Why a stored result with the right key was not used. */
    private Optional<String> refusal = Optional.empty();

    TaskCache(
            Scope scope,
            TaskCode.Saved code,
            AssetOutputs outputs,
            TaskPlaces places,
            TaskReads reads,
            CacheFacts facts) {
        this.reads = reads;
        this.facts = facts;
        this.places = places;
        this.scope = scope;
        this.code = code;
        this.outputs = outputs;
        this.store = new StepCache(scope.run.services.storage());
    }

    /** Makes the key from the files and the static fields as they are before an attempt. */
    void makeKey() {
        isKeyMade = true;
        key = Optional.empty();
        if (scope.options.cache().isEmpty()) return;
        var call = new CacheKey.Call(code.method(), code.arguments(), scope.options.files());
        try {
            key = Optional.of(new CacheKey(call, scope.values(), scope.run.argumentDigests));
            key.get().warnings().forEach(this::warn);
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError unreadable) {
            warn("runs without its cache, because a part of its key cannot be read: " + unreadable);
        }
    }

    /** The new lines for the step's log. */
    List<RunEvent> takeWarnings() {
        var lines = List.copyOf(warnings);
        warnings.clear();
        return lines;
    }

    private void warn(String warning) {
        scope.run.warnings.event(scope.path(), "this step " + warning).ifPresent(line -> {
            LOG.warn("Step {} of {} {}", scope.path(), scope.run.id, warning);
            warnings.add(line);
        });
    }

    /** Keeps the warnings of a check for the step's log. */
    private ScopedValue.Carrier listening() {
        return RunWarnings.heardBy(
                text -> scope.run.warnings.event(scope.path(), text).ifPresent(warnings::add));
    }

    Optional<Hit> find() {
        for (String hash : key.map(CacheKey::hashes).orElse(List.of())) {
            Optional<Hit> hit = listening().call(() -> find(text(hash)));
            if (hit.isPresent()) return hit;
        }
        return Optional.empty();
    }

    private Optional<Hit> find(String text) {
        Optional<StepCache.Entry> entry = store.find(
                        text, scope.options.cache().orElseThrow().age(), scope.run.now(), this::refuse)
                .filter(this::isUsable);
        if (entry.isEmpty()) return Optional.empty();
        if (!places.hasItsOutputs()) {
            refuse("the files of an asset that it produces have changed");
            return Optional.empty();
        }
        StepReads used = reads.ofHit(entry.get().reads());
        return outputs.reuse(text, used, this::refuse).map(versions -> {
            var events = new ArrayList<>(versions);
            for (ArtifactUse use : entry.get().artifacts()) events.add(new RunEvent.Used(scope.path(), use));
            return new Hit(entry.get().value(), used, events);
        });
    }

    private void refuse(String why) {
        refusal = Optional.of(why);
    }

    /** Says why {@link #find()} has found nothing; empty if the task has no cache. */
    Optional<String> whyMissed() {
        if (scope.options.cache().isEmpty()) return Optional.empty();
        if (key.isEmpty()) return Optional.of("a part of its key cannot be read");
        if (refusal.isPresent()) return refusal;
        List<String> texts = key.get().hashes().stream().map(this::text).toList();
        return Optional.of(facts.explainMiss(store, key.get(), texts));
    }

    /** A result that another program or cluster has stored. Its artifacts count as saved by this step. */
    Optional<SharedCache.Entry> findShared() {
        if (scope.places.isEmpty() || key.isEmpty() || outputs.isForced()) return Optional.empty();
        for (String hash : key.map(CacheKey::hashes).orElse(List.of())) {
            Duration age = scope.options.cache().orElseThrow().age();
            Optional<SharedCache.Entry> entry = listening()
                    .call(() -> new SharedResults(scope, places)
                            .find(text(hash), age)
                            .filter(found -> isUsable(found.result())));
            if (entry.isEmpty()) continue;
            SharedCache.Entry own = entry.get().from(new ArtifactUse.Origin(scope.run.id, scope.path()));
            store.put(own.key(), own.result(), age, own.madeMillis(), facts.origin(key.orElseThrow(), own.key()));
            return Optional.of(own);
        }
        return Optional.empty();
    }

    private boolean isUsable(StepCache.Entry entry) {
        List<String> changes = entry.reads().map(reads::changes).orElse(List.of());
        if (!changes.isEmpty()) {
            refuse(StoredFingerprint.sentence(changes));
            return false;
        }
        try {
            var impatient = new Values(scope.values().storage(), scope.values().classes());
            if (entry.value().sizeBytes() <= ArgumentDigests.MAX_LOADED_BYTES) {
                var _ = impatient.load(entry.value());
            }
        } catch (RuntimeException | LinkageError unreadable) {
            LOG.info(
                    "Step {} runs again, because its cached result cannot be read: {}",
                    scope.path(),
                    unreadable.toString());
            refuse("its result can no longer be read");
            return false;
        }
        for (ArtifactUse use : entry.artifacts())
            if (!code.body().isStored(use, scope.values())) {
                refuse("the artifact '" + use.name() + "' is no longer in its store");
                return false;
            }
        return true;
    }

    /** The key for the result of the attempt that has just succeeded; empty if the result must not be cached. */
    Optional<String> keyOf(StepCache.Entry result) {
        // An attempt of an earlier decider may have read other files.
        if (!isKeyMade && scope.options.files().isEmpty()) makeKey();
        return key.filter(made -> made.hasSameFiles() && places.hasSameInputs())
                .map(made -> text(made.hashFor(result)));
    }

    void put(String key, StepCache.Entry entry) {
        Duration age = scope.options.cache().orElseThrow().age();
        Optional<String> unseen = TaskReads.unseenFiles(entry.reads());
        if (unseen.isPresent() && scope.options.files().isEmpty()) {
            warn("is not cached, because Mobula cannot see " + unseen.get() + ". " + TaskReads.DECLARE);
        } else {
            store.put(key, entry, age, scope.run.now(), facts.origin(this.key.orElseThrow(), key));
            new SharedResults(scope, places)
                    .put(key, entry, age)
                    .ifPresent(why -> warn("does not share its result, because " + why));
        }
        takeWarnings().forEach(scope.run.writer::append);
    }

    private String text(String hash) {
        var all = new HashInput()
                .text(hash)
                .list(scope.options.cache().orElseThrow().keys(), HashInput::text);
        outputs.addTo(all);
        places.addTo(all);
        scope.earlierWork().inCacheKey().ifPresent(all::text);
        return all.sha256();
    }
}
