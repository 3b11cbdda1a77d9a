package io.mobula.python.flow;

import io.mobula.api.Retry;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.workflow.Cache;
import io.mobula.workflow.CodeTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The options of a step, as {@code mobula._flow.options} has checked and named them. */
record StepOptions(
        Optional<Integer> retries,
        Optional<Long> retryDelayMillis,
        Optional<Long> timeoutMillis,
        Optional<Boolean> atMostOnce,
        Optional<Double> cpus,
        Optional<Double> gpus,
        Optional<Long> memoryBytes,
        Optional<Map<String, Double>> resources,
        Optional<String> where,
        Optional<Long> cacheMillis,
        Optional<List<String>> cacheKeys,
        Optional<List<String>> cacheFiles,
        Optional<Map<String, String>> env,
        Optional<Map<String, String>> secrets,
        Optional<Integer> concurrency,
        Optional<Boolean> returnExceptions) {

    /** @param usual the retries of this kind of step */
    CodeTask applyTo(CodeTask plain, Retry usual) {
        Retry rule = retries.map(Retry::times).orElse(usual);
        CodeTask task = plain.retry(retryDelayMillis
                .map(first -> rule.backoff(Duration.ofMillis(first), 2))
                .orElse(rule));
        task = timeoutMillis.map(Duration::ofMillis).map(task::timeout).orElse(task);
        return withCache(withResources(atMostOnce.orElse(false) ? task.atMostOnce() : task));
    }

    private CodeTask withResources(CodeTask plain) {
        CodeTask task = cpus.map(plain::cpus).orElse(plain);
        task = gpus.map(task::gpus).orElse(task);
        task = memoryBytes.map(Bytes::of).map(task::memory).orElse(task);
        for (var amount : resources.orElse(Map.of()).entrySet())
            task = task.resources(Resources.none().and(amount.getKey(), amount.getValue()));
        return where.map(Resources.none()::where).map(task::resources).orElse(task);
    }

    private CodeTask withCache(CodeTask plain) {
        if (cacheMillis.isEmpty()) return plain;
        CodeTask task = plain.cache(new Cache(Duration.ofMillis(cacheMillis.get()), cacheKeys.orElse(List.of())));
        for (String file : cacheFiles.orElse(List.of())) task = task.readsFile(Path.of(file));
        return task;
    }

    Optional<FlowTask.Variables> variables() {
        var all = new FlowTask.Variables(new TreeMap<>(env.orElse(Map.of())), new TreeMap<>(secrets.orElse(Map.of())));
        return all.env().isEmpty() && all.secrets().isEmpty() ? Optional.empty() : Optional.of(all);
    }
}
