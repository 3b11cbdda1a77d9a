package io.mobula.run.exec;

import io.mobula.run.cache.CacheKey;
import io.mobula.run.log.HashInput;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * The key of a task's cache as it is now, for a step that reuses earlier outputs by itself. Both digests match no
 * others if a part of the key cannot be read.
 *
 * @param whole also covers the steps without assets before the task
 * @param declared covers the files and the texts of the key. Unlike static fields, no attempt changes them
 */
public record KeyDigests(String whole, String declared) {
    public static KeyDigests of(Scope scope, Policy policy, TaskCode.Saved code, String asset) {
        TaskOptions options = policy.tasks().inScopeWith(scope.options);
        try {
            var call = new CacheKey.Call(code.method(), code.arguments(), options.files());
            var key = new CacheKey(call, scope.values(), scope.run.argumentDigests);
            List<String> texts = options.cache().map(TaskOptions.Caching::keys).orElse(List.of());
            return new KeyDigests(
                    digest(key.hashes().getFirst() + scope.run.assets.earlierWork(scope, asset), texts),
                    digest(key.filesHash(), texts));
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError unreadable) {
            String unique = UUID.randomUUID().toString(); // the task's own cache reports the cause
            return new KeyDigests(unique, unique);
        }
    }

    private static String digest(String hash, List<String> texts) {
        return new HashInput().text(hash).list(texts, HashInput::text).sha256();
    }
}
