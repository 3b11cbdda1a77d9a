package io.mobula.session;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CallMarks;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.owner.TaskOptions;
import io.mobula.process.OutgoingCalls;
import io.mobula.session.error.ActorNames;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Options of the calls made through one handle, cached for each body. */
final class CallOptions {
    private static final int MOST_KEPT = 256;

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
            options = make(key, body);
            known.put(key, options);
        }
        last = new Entry(key, options);
        return options;
    }

    private TaskOptions make(Key key, Body body) {
        String name = name(body);
        return new TaskOptions(
                name,
                lane.shape,
                settings.maxRetries().orElse(spec.policy().maxTaskRetries()),
                settings.retry(),
                key.inherited.precedence(),
                key.inherited.lifetime(),
                CallMarks.isUnlisted(body, ActorNames.javaClass(spec.type())));
    }

    /**
     * The name of the call, for example {@code hits.increment} for a method reference and {@code hits.(lambda in run)}
     * for a lambda.
     */
    private String name(Body body) {
        String method = body.taskName();
        if (body.isLambda()) method = "(lambda in " + methodAround(body) + ")";
        return ActorNames.shown(spec) + "." + method;
    }

    /** The name of a lambda's task ends with it, as in {@code lambda in Main.run}; with some compilers, only with the class. */
    private static String methodAround(Body lambda) {
        String name = lambda.taskName();
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf(' ')) + 1);
    }
}
