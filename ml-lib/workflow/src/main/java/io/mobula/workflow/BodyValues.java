package io.mobula.workflow;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.SetUse;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.cache.CacheIdentity;
import io.mobula.run.cache.ProjectCall;
import io.mobula.run.exec.Digest;
import io.mobula.run.exec.FactNames;
import io.mobula.run.exec.ForeignCode;
import io.mobula.run.exec.LoadedBody;
import io.mobula.run.exec.NamedSource;
import io.mobula.run.exec.Scope;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.StepArguments;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The data that a body gets: its captured values, including those of the bodies in it, and the results that it reads. */
final class BodyValues {
    /** One value that a body holds. */
    private record Held(Body holder, int index, @Nullable Object value) {}

    private final UserBody code;
    private final List<Held> held = new ArrayList<>();
    /** The parts of a command or a request in a graph. They are the code of its step, and a retry may change them. */
    private final List<@Nullable Object> recipe = new ArrayList<>(0);

    private final List<ProjectCall> foreignCode = new ArrayList<>(0);
    private boolean isComparable = true;

    BodyValues(UserBody code) {
        this.code = code;
        collect(code.body(), code.isWired() && isLibraryBody(code.body()));
    }

    private static boolean isLibraryBody(Body body) {
        @Nullable Object[] captured = body.captured();
        return captured.length == 1
                && (captured[0] instanceof Command
                        || captured[0] instanceof ModelCommand
                        || captured[0] instanceof HttpCall
                        || captured[0] instanceof LoadedBody);
    }

    private void collect(Body body, boolean isRecipe) {
        @Nullable Object[] values = body.held();
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            if (value instanceof Serializable inner && Body.isBody(inner)) collect(Body.of(inner), isRecipe);
            else if (value instanceof ForeignCode foreign) {
                recipe.add(foreign.version());
                isComparable &= foreign.isComparable();
                if (foreign instanceof ProjectCall call) foreignCode.add(call);
            } else if (isRecipe && !(value instanceof WiredOut)) recipe.add(value);
            else held.add(new Held(body, i, value));
        }
    }

    StepArguments digests(Scope scope) {
        List<Digest> values = heldDigests(scope);
        long order = 0;
        for (long set : sets(scope, values).keySet()) order += set;
        var contents = new ArrayList<Long>(values.size());
        for (Digest value : values) contents.add(value.contents());
        if (recipe.isEmpty()) return new StepArguments(overridesHash(values), order, contents);
        Digest whole = scope.digest(recipe);
        if (!isComparable) return new StepArguments(whole.contents(), order, contents, StepArguments.NOT_COMPARED);
        boolean hasProject =
                !foreignCode.isEmpty() || whole.classes().stream().anyMatch(CacheIdentity.class::isAssignableFrom);
        return new StepArguments(whole.contents(), order, contents, hasProject ? reached(scope) : 0);
    }

    /** The digest of the recipe, in which each project has only the part that counts. */
    private long reached(Scope scope) {
        ValueDigest digest = scope.values()
                .digest(
                        List.of(recipe, foreignCode),
                        part -> part instanceof CacheIdentity value ? value.inCacheKey() : part);
        return HexFormat.fromHexDigitsToLong(digest.sha256(), 0, 2 * Long.BYTES);
    }

    Collection<Integer> setSizes(Scope scope) {
        return sets(scope, heldDigests(scope)).values();
    }

    private List<Digest> heldDigests(Scope scope) {
        var digests = new ArrayList<Digest>(held.size());
        for (Held one : held) digests.add(digest(scope, one.value()));
        return digests;
    }

    /** The hash of the code that the body reaches only through the classes of its values. */
    private long overridesHash(List<Digest> values) {
        var classes = new HashSet<Class<?>>();
        values.forEach(value -> classes.addAll(value.classes()));
        return CodeHash.ofOverrides(code.body(), classes);
    }

    /** All {@link Digest#sets}, but not those of a command or a request, such as its variables and headers. */
    private Map<Long, Integer> sets(Scope scope, List<Digest> values) {
        var sets = new HashMap<Long, Integer>(0);
        if (isLibraryBody(code.body())) return sets;
        for (int i = 0; i < held.size(); i++)
            if (!isLibraryBody(held.get(i).holder())) sets.putAll(values.get(i).sets());
        if (code.mayListStaticSet())
            for (Object constant : SetUse.constants(code.body()))
                sets.putAll(scope.digest(constant).sets());
        return sets;
    }

    /** A dependency counts by its result and not by its name. Of a failure only the fact counts, since texts may vary. */
    private Digest digest(Scope scope, @Nullable Object value) {
        if (!(value instanceof WiredOut<?> out)) return scope.digest(value);
        return switch (code.inputs().get(out.node())) {
            case Ending.Succeeded(Value result) -> scope.digest(result, out.isDerived());
            case Ending.Failed(Failure failure, var _) ->
                Digest.of(failure.reason() == Failure.Reason.CANCELLED ? 1 : 2);
            case null -> Digest.of(0);
        };
    }

    FactNames names() {
        return new FactNames(
                code.isWired() && isLibraryBody(code.body()) ? StoredFingerprint.BODY : FactNames.CODE,
                held.stream().map(BodyValues::name).toList());
    }

    private static String name(Held one) {
        if (one.value() instanceof WiredOut<?> out && !out.node().contains("#")) return "the result of " + out.node();
        @Nullable Object[] captured = one.holder().captured();
        if (captured.length == 1 && captured[0] instanceof NamedSource source) return "the value of " + source.name();
        if (Arrays.stream(one.holder().held()).anyMatch(ForeignCode.class::isInstance)) return "an argument";
        List<String> names = captured.length == 1 && captured[0] instanceof Record self && Body.isBody(self)
                ? Arrays.stream(self.getClass().getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList()
                : one.holder().facts().captureNames();
        String kind = one.value() instanceof WiredOut ? "the dependency " : "the captured value ";
        return kind + (one.index() < names.size() ? "'" + names.get(one.index()) + "'" : "number " + (one.index() + 1));
    }
}
