package io.mobula.workflow;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.BodyLoader;
import io.mobula.run.core.AttemptId;
import io.mobula.run.exec.LoadedBody;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.host.StepBody;
import io.mobula.run.host.StepReports;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.reads.ReadTracker;
import io.mobula.workflow.container.Image;
import io.mobula.workflow.internal.OutText;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A user's body on its way to a host. The captured values are saved one by one, so a large one is stored once for all
 * the bodies that capture it.
 *
 * @param inputs the ends of the nodes whose {@link Out}s the body captures
 */
record SavedBody(
        BodyCode code, List<Value> captured, Map<String, Ending> inputs, List<Value> arguments, String effectId)
        implements StepBody {
    private static final int MAX_MESSAGE_CHARS = 200;

    /** Keeps the code of a program resolved for as long as one of its classes is loaded. */
    private static final ClassValue<BodyLoader> LOADERS = new ClassValue<>() {
        @Override
        protected BodyLoader computeValue(Class<?> owner) {
            return new BodyLoader(owner.getClassLoader());
        }
    };

    @Override
    public @Nullable Object run(Values values, AttemptId attempt) throws Throwable {
        Class<?> owner = Class.forName(code.ownerName(), false, values.classes());
        BodyLoader loader = LOADERS.get(owner);
        Body body = loader.body(code, load(captured, values));
        Body bound = inputs.isEmpty() ? body : bind(body, values);
        ReadTracker.find()
                .filter(_ -> !namesItsPaths(body, owner))
                .ifPresent(reads -> BodyPaths.name(body, owner, inputs.values(), values, reads));
        Object result = new StepContext(attempt, effectId).call(() -> bound.invoke(load(arguments, values)));
        ReadTracker.find().ifPresent(reads -> BodyPaths.noteResult(result, reads));
        refuseForgottenCall(result);
        if (isMessage(result)) ArtifactTracker.find().ifPresent(ArtifactTracker::noteEmptyResult);
        if (result instanceof FolderSnapshot snapshot)
            ArtifactTracker.find().ifPresent(step -> {
                snapshot.noteSaved(step);
                step.report(StepReports.RESULT, snapshot::addTo);
            });
        return result;
    }

    @Override
    public @Nullable Object runInstead(Callable<?> other, AttemptId attempt) throws Throwable {
        return new StepContext(attempt, effectId).call(other::call);
    }

    @Override
    public boolean isStored(ArtifactUse saved, Values values) {
        return saved.isRead() ? !Image.hasChanged(saved, effectId) : ArtifactStore.isStored(saved, values);
    }

    /** A result such as "OK" or a number of rows may stay the same when the data that the body writes does not. */
    private static boolean isMessage(@Nullable Object result) {
        return switch (result) {
            case Command.Result output -> output.isMessage(MAX_MESSAGE_CHARS);
            case String text -> text.length() <= MAX_MESSAGE_CHARS;
            case Number _, Boolean _, Enum<?> _, Path _ -> true;
            case null, default -> false;
        };
    }

    /** Commands and the steps of files know their paths only when they run. */
    private static boolean namesItsPaths(Body body, Class<?> owner) {
        Object self = body.captured().length == 1 ? body.captured()[0] : null;
        return self != null && owner.isInstance(self) && (self instanceof LoadedBody || isBuiltIn(self));
    }

    private static @Nullable Object[] load(List<Value> saved, Values values) {
        @Nullable Object[] loaded = new Object[saved.size()];
        for (int i = 0; i < loaded.length; i++) loaded[i] = values.load(saved.get(i));
        return loaded;
    }

    private Body bind(Body body, Values values) {
        return body.map(held -> switch (held) {
            case WiredOut<?> out -> BoundOut.of(Objects.requireNonNull(inputs.get(out.node())), values);
            case Serializable inner
            when Body.isBody(inner) -> bind(Body.of(inner), values).as(Body.functionType(inner));
            case null, default -> held;
        });
    }

    /** A forgotten {@code get()} or {@code call()} compiles, and the step would succeed. */
    private static void refuseForgottenCall(@Nullable Object result) {
        if (result instanceof String text) OutText.refuseIn("The result of the body", text);
        if (result != null && isBuiltIn(result))
            throw new IllegalArgumentException(
                    "The body returned its " + result.getClass().getSimpleName() + " and did not run it. Add .call()");
    }

    /** Whether the object is one of Mobula's bodies for work in another process. */
    static boolean isBuiltIn(Object body) {
        return body instanceof Command
                || body instanceof HttpCall
                || body instanceof Command.WithSecrets
                || body instanceof ModelCommand
                || body instanceof HttpCall.WithSecrets
                || body instanceof HttpCall.Upload
                || body instanceof ActorStep;
    }
}
