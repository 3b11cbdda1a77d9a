package io.mobula.session;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.owner.TaskOptions;
import io.mobula.process.OutgoingCalls;
import io.mobula.session.error.ActorNames;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Options of the calls made through one handle, cached for each body. */
final class CallOptions {
    private static final int MOST_KEPT = 256;
    private static final String LAMBDA = "lambda$";

    private record Key(BodyCode code, String taskName, InheritedSettings inherited) {}

    private record Entry(Key key, TaskOptions options) {}

    private final ActorSpec spec;
    private final CallSettings settings;
    private final OutgoingCalls.Group lane;
    private final ConcurrentHashMap<Key, TaskOptions> known = new ConcurrentHashMap<>();
    /** The options of the latest call: loops make the same call again and again. */
    private volatile @Nullable Entry last;

    CallOptions(ActorSpec spec, CallSettings settings, OutgoingCalls.Group lane) {
        this.spec = spec;
        this.settings = settings;
        this.lane = lane;
    }

    /** @param caller the session whose job runtime checks a body that is new here */
    @SuppressWarnings("ReferenceEquality") // compares identity first, which is cheaper than comparing the code
    TaskOptions of(Body body, MobulaSession caller) {
        Entry before = last;
        if (before != null
                && before.key.code == body.code()
                && before.key.taskName.equals(body.taskName())
                && before.key.inherited.equals(caller.inherited())) return before.options;
        var key = new Key(body.code(), body.taskName(), caller.inherited());
        TaskOptions options = known.get(key);
        if (options == null) {
            caller.runtime().warnings().check(body);
            if (known.size() >= MOST_KEPT) known.clear();
            options = make(key);
            known.put(key, options);
        }
        last = new Entry(key, options);
        return options;
    }

    private TaskOptions make(Key key) {
        return new TaskOptions(
                name(key),
                lane.shape,
                spec.policy().maxTaskRetries(),
                settings.retry(),
                key.inherited.precedence(),
                key.inherited.lifetime());
    }

    /**
     * The name of the call, for example {@code hits.increment} for a method reference and {@code hits.(lambda in run)}
     * for a lambda.
     */
    private String name(Key key) {
        boolean namesItself = !key.taskName.equals(key.code.taskName());
        String method = namesItself ? key.taskName : key.code.name();
        if (method.startsWith(LAMBDA)) {
            String rest = method.substring(LAMBDA.length());
            int end = rest.indexOf('$');
            method = "(lambda in " + (end < 0 ? rest : rest.substring(0, end)) + ")";
        }
        return ActorNames.shown(spec) + "." + method;
    }
}
