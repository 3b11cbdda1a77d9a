package io.mobula.session;

import io.mobula.api.Action;
import io.mobula.api.Fn;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Priority;
import io.mobula.api.Retry;
import io.mobula.api.StreamBuffer;
import io.mobula.api.StreamTask;
import io.mobula.api.Task;
import io.mobula.api.TaskBuilder;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.owner.Shape.Anywhere;
import io.mobula.core.owner.TaskOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Options of a task, as set by the user. */
record TaskSettings(
        RemoteSettings remote,
        Anywhere anywhere,
        int maxRetries,
        Retry retry,
        Optional<Duration> timeout,
        Optional<Priority> priority,
        List<ObjectRef<?>> after,
        StreamBuffer buffer,
        boolean isUnlisted) {
    private static final int DEFAULT_RETRIES = 3;

    static final TaskSettings DEFAULT = new TaskSettings(
            RemoteSettings.taking(Resources.cpus(1)),
            Anywhere.ANYWHERE,
            DEFAULT_RETRIES,
            Retry.none(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            StreamBuffer.DEFAULT,
            false);

    /** The settings with the name of the body's code, unless the user gave a name. */
    TaskSettings named(Body body) {
        return remote.name().isPresent() ? this : with(remote.named(body.taskName()));
    }

    TaskSettings with(RemoteSettings next) {
        var draft = new Draft(this);
        draft.remote = next;
        return draft.settings();
    }

    /** The settings for the tasks of a map, which applies the retry policy and the timeout itself. */
    TaskSettings ofBatches(String name, List<ObjectRef<?>> dependencies) {
        return new TaskSettings(
                remote.named(name),
                anywhere,
                maxRetries,
                Retry.none(),
                Optional.empty(),
                priority,
                dependencies,
                buffer,
                isUnlisted);
    }

    TaskOptions options(RemoteSettings.JobShapes jobShapes, InheritedSettings inherited, Body body) {
        String name = remote.name().orElseGet(body::taskName);
        return new TaskOptions(
                name,
                remote.shape(jobShapes, anywhere, name),
                maxRetries,
                rule(retry),
                priority.map(inherited::with).orElse(inherited).precedence(),
                inherited.lifetime(),
                isUnlisted);
    }

    static RetryRule rule(Retry retry) {
        return retry.times() == 0 ? RetryRule.NONE : RetryRule.of(retry);
    }

    long deadlineNanos(long inherited) {
        return timeout.map(limit -> Math.min(inherited, System.nanoTime() + CellRef.nanos(limit)))
                .orElse(inherited);
    }

    /** A mutable copy of the settings, used to change one of them. */
    private static final class Draft {
        RemoteSettings remote;
        Anywhere anywhere;
        int maxRetries;
        Retry retry;
        Optional<Duration> timeout;
        Optional<Priority> priority;
        List<ObjectRef<?>> after;
        StreamBuffer buffer;
        boolean isUnlisted;

        Draft(TaskSettings old) {
            remote = old.remote;
            anywhere = old.anywhere;
            maxRetries = old.maxRetries;
            retry = old.retry;
            timeout = old.timeout;
            priority = old.priority;
            after = old.after;
            buffer = old.buffer;
            isUnlisted = old.isUnlisted;
        }

        TaskSettings settings() {
            return new TaskSettings(remote, anywhere, maxRetries, retry, timeout, priority, after, buffer, isUnlisted);
        }
    }

    /** The builder that users see. Each method returns a new builder. */
    record Builder(MobulaSession session, TaskSettings settings)
            implements TaskBuilder, RemoteSettings.Builder<TaskBuilder> {
        private Builder with(Consumer<Draft> change) {
            var draft = new Draft(settings);
            change.accept(draft);
            return new Builder(session, draft.settings());
        }

        Builder unlisted() {
            return with(draft -> draft.isUnlisted = true);
        }

        @Override
        public RemoteSettings remote() {
            return settings.remote;
        }

        @Override
        public TaskBuilder with(RemoteSettings next) {
            return with(draft -> draft.remote = next);
        }

        @Override
        public TaskBuilder maxRetries(int count) {
            if (count < 0) throw new IllegalArgumentException("maxRetries cannot be negative: " + count);
            return with(draft -> draft.maxRetries = count);
        }

        @Override
        public TaskBuilder retry(Retry policy) {
            return with(draft -> draft.retry = policy);
        }

        @Override
        public TaskBuilder timeout(Duration limit) {
            if (!limit.isPositive()) throw new IllegalArgumentException("a timeout must be positive: " + limit);
            return with(draft -> draft.timeout = Optional.of(limit));
        }

        @Override
        public TaskBuilder priority(Priority priority) {
            return with(draft -> draft.priority = Optional.of(priority));
        }

        @Override
        public TaskBuilder strategy(Strategy strategy) {
            Anywhere next = switch (strategy) {
                case PACK -> Anywhere.ANYWHERE;
                case SPREAD -> Anywhere.SPREAD;
                case STRICT_PACK, STRICT_SPREAD ->
                    throw new IllegalArgumentException(
                            strategy + " places the bundles of a group; a single task has only PACK or SPREAD");
            };
            return with(draft -> draft.anywhere = next);
        }

        @Override
        public TaskBuilder after(ObjectRef<?>... refs) {
            var all = new ArrayList<>(settings.after);
            all.addAll(List.of(refs));
            return with(draft -> draft.after = List.copyOf(all));
        }

        @Override
        public TaskBuilder buffer(StreamBuffer buffer) {
            return with(draft -> draft.buffer = buffer);
        }

        @Override
        public <T extends @Nullable Object, R extends @Nullable Object> List<R> map(
                Iterable<T> items, Fn<? super T, ? extends R> function) {
            Optional<Long> total =
                    items instanceof Collection<?> all ? Optional.of((long) all.size()) : Optional.empty();
            return new MapTasks(session.here(), settings, function, total).map(items);
        }

        @Override
        public <T extends @Nullable Object, R extends @Nullable Object> Stream<R> mapLazily(
                Stream<T> items, Fn<? super T, ? extends R> function) {
            return new MapTasks(session.here(), settings, function, Optional.empty()).mapLazily(items);
        }

        @Override
        public <T> ObjectStream<T> stream(StreamTask<T> body) {
            return session.streamWith(body, settings);
        }

        @Override
        public <R extends @Nullable Object> List<ObjectRef<R>> submitMany(
                int count, Task<? extends List<? extends R>> body) {
            return session.submitManyWith(count, body, settings);
        }

        @Override
        public <R extends @Nullable Object> ObjectRef<R> submit(Task<? extends R> body) {
            return session.submitWith(body, settings);
        }

        @Override
        public ObjectRef<Void> submit(Action body) {
            return session.submitWith(body, settings);
        }
    }
}
