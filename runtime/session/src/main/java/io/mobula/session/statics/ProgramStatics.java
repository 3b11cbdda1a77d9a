package io.mobula.session.statics;

import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.StaticState;
import io.mobula.api.spi.StaticState.Reached;
import io.mobula.api.spi.StaticState.Start;
import io.mobula.system.LazyLogger;
import io.mobula.wire.value.ValueCodec;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Reads the statics of the program that a body can use. It initialises no class. Thread safety: any thread. */
final class ProgramStatics {
    private static final Logger LOG = LazyLogger.of(ProgramStatics.class);
    /** The longest chain of final fields that is followed into objects. */
    private static final int MAX_DEPTH = 4;

    private final ClassLoader loader;
    private final ValueCodec codec;
    private final OwnClasses own;
    /** By the code of a function, or by the class of an object. */
    private final Map<Object, List<Reached>> reached = new ConcurrentHashMap<>();
    /** By the path of a static field, once its class is initialised. */
    private final Map<String, List<WatchedPlace>> watched = new ConcurrentHashMap<>();

    private final Set<String> knownClasses = ConcurrentHashMap.newKeySet();
    private final Set<StackTraceElement> callers = ConcurrentHashMap.newKeySet();
    private final StaticState.Program program;
    private final Map<Field, Boolean> mayChange = new ConcurrentHashMap<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    ProgramStatics(ClassLoader loader, ValueCodec codec) {
        this.loader = loader;
        this.codec = codec;
        this.own = new OwnClasses(loader);
        this.program = new StaticState.Program(
                new ClassFiles(loader), own::contains, knownClasses, callers, () -> own.list(knownClasses));
    }

    /**
     * @param roots the code of the body and of its lambdas, and then the classes of its objects
     * @param hasEnded tells later whether this body has ended
     */
    Collection<StaticValue> read(Body body, List<Object> roots, SentStatics.Store store, BooleanSupplier hasEnded) {
        Map<String, StaticValue> values = null;
        for (Object root : roots) {
            for (Reached field : reachedFrom(root)) {
                if (values == null) values = new LinkedHashMap<>();
                if (field.isPossible()) continue;
                for (WatchedPlace each : places(field)) {
                    try {
                        if (isReset(field, each.place)) each.mayBeReset();
                        Optional<StaticValue> value = each.read(store, hasEnded);
                        if (value.isPresent()) values.put(each.place.path(), value.get());
                        else refuseIfLeft(() -> body.facts().title(), field, each, root);
                    } catch (WatchedPlace.Unsent unsent) {
                        if (!isFilled(field, each)) report(each.place, unsendable(body, each.place, unsent), root);
                    }
                }
            }
        }
        if (values == null) return List.of();
        for (Object root : roots)
            for (Reached field : reachedFrom(root)) if (field.isPossible()) refusePossible(body, field, values, root);
        return values.values();
    }

    /** The value is not sent, because it may be a secret that the body never reads. */
    private void refusePossible(Body body, Reached field, Map<String, StaticValue> sent, Object root) {
        for (WatchedPlace each : places(field))
            if (!sent.containsKey(each.place.path())
                    && isChanged(() -> body.facts().title(), each, root))
                report(
                        each.place,
                        body.facts().title() + " finds classes and their members by computed names, so it may read the"
                                + " static " + each.place.title() + ", which the program has changed. Use an interface"
                                + " or a constant name, or keep the value in a local variable",
                        root);
    }

    /**
     * Throws if lasting work would have another value in a static than this process.
     *
     * @param isOfProgram tells by its path whether a place has the program's value here
     */
    void refuseChanged(Supplier<String> title, List<Object> roots, Predicate<String> isOfProgram) {
        roots.forEach(this::reachedFrom); // the search from a function needs the objects' classes
        for (Object root : roots)
            for (Reached field : reachedFrom(root))
                for (WatchedPlace each : places(field)) {
                    if (isFilled(field, each) || !isOfProgram.test(each.place.path())) continue;
                    if (isChanged(title, each, root))
                        report(
                                each.place,
                                title.get() + " can read the static "
                                        + each.place.title()
                                        + ", whose value in the program is not the one that its initialiser gives."
                                        + " Work that outlives the program would get the initialiser's."
                                        + " Capture a local copy, or pass the value as input",
                                root);
                    else if (!field.isPossible()) refuseIfLeft(title, field, each, root);
                }
    }

    private static boolean isFilled(Reached field, WatchedPlace watched) {
        return field.filled().contains(field.name())
                || field.filled().contains(watched.place.field().getName());
    }

    private static boolean isReset(Reached field, Place place) {
        return field.reset().contains(place.field().getName())
                || (place.owner() != null && field.reset().contains(field.name()));
    }

    private static boolean isReseeded(Reached field, Place place) {
        return place.isFinal()
                && place.get() instanceof Random
                && field.reset().contains(place.field().getName());
    }

    private boolean isChanged(Supplier<String> title, WatchedPlace watched, Object root) {
        try {
            return watched.isChanged();
        } catch (InitialValues.Incomparable failed) {
            report(
                    watched.place,
                    title.get() + " can read the static " + watched.place.title()
                            + ", which cannot be compared with its first value. Its initialiser ran again for that, and"
                            + " failed: " + failed.getCause()
                            + ". Capture a local copy, or create the object in the body",
                    root);
            return false;
        }
    }

    /** Without a value to compare, only the program's code can show a change. */
    private void refuseIfLeft(Supplier<String> title, Reached field, WatchedPlace watched, Object root) {
        if (watched.isLeft()
                && !isFilled(field, watched)
                && (isReseeded(field, watched.place) || mayChange(watched.place.field())))
            report(
                    watched.place,
                    title.get() + " can read the static " + watched.place.title()
                            + ", which the program's code changes, but its value cannot be sent. Other processes would"
                            + " have the initialiser's value. Create the object in the body, or only in the initialiser",
                    root);
    }

    private boolean mayChange(Field field) {
        Boolean known = mayChange.get(field);
        if (known != null) return known;
        synchronized (this) { // the program's class files are confined to one thread at a time
            return mayChange.computeIfAbsent(field, _ -> StaticState.mayChange(field, program));
        }
    }

    private static String unsendable(Body body, Place place, WatchedPlace.Unsent unsent) {
        return body.facts().title() + " can read the static " + place.title()
                + ", which the program has changed, but its value cannot be sent: " + unsent.getMessage()
                + ". Capture a local copy, or create the object in the body or in the field's initialiser";
    }

    /** Only warns for a captured object that Mobula does not call, because the body may call none of its methods. */
    private void report(Place place, String message, Object root) {
        var refusal = new CaptureException(ErrorCode.CAPTURE_STATIC_STATE, message, null);
        if (!(root instanceof Class<?> type) || isCalledByMobula(type)) throw refusal;
        if (warned.add(place.path())) LOG.warn(refusal.getMessage());
    }

    private static boolean isCalledByMobula(Class<?> type) {
        return Arrays.stream(type.getInterfaces())
                .anyMatch(each -> each.getName().startsWith("io.mobula.") && !StaticState.mayBeSent(each.getName()));
    }

    private List<Reached> reachedFrom(Object root) {
        List<Reached> known = reached.get(root);
        return known != null ? known : search(root);
    }

    private synchronized List<Reached> search(Object root) {
        if (root instanceof BodyCode code
                && (code.name().startsWith("lambda$") || code.name().contains("$lambda")))
            own.addPackageOf(code.owner());
        else own.addCaller();
        callers.addAll(OwnClasses.callers());
        String type = root instanceof BodyCode code ? code.owner() : OwnClasses.internalName((Class<?>) root);
        // A new class may bring further implementations of the methods that earlier bodies call.
        if (own.contains(type) && knownClasses.add(type)) reached.clear();
        List<Reached> found = root instanceof BodyCode code
                ? StaticState.reachedFrom(code, program)
                : StaticState.reachedFromObject(type, program);
        reached.put(root, found);
        return found;
    }

    private List<WatchedPlace> places(Reached field) {
        String path = field.holder() + "/" + field.name();
        List<WatchedPlace> known = watched.get(path);
        if (known != null) return known;
        Optional<Place> place = Place.of(path, loader);
        if (place.isPresent() && !isInitialised(place.get().field())) return List.of();
        var found = new ArrayList<WatchedPlace>();
        if (place.isPresent()) addPlaces(place.get(), field, 0, found);
        return watched.computeIfAbsent(path, _ -> found);
    }

    private void addPlaces(Place place, Reached field, int depth, List<WatchedPlace> found) {
        Object value = place.get();
        if (place.isFinal() && ConstantValues.is(value)) {
            if (field.start() == Start.COMPUTED && !(place.owner() instanceof Enum<?>))
                found.add(WatchedPlace.ofConstant(place, codec, new InitialValues(loader, own)));
        } else if (!place.isFinal()
                || isReseeded(field, place)
                || (value != null && Contents.canBeReplaced(value, own))) {
            Optional<Reached> described = depth == 0 ? Optional.of(field) : Optional.empty();
            found.add(WatchedPlace.of(place, described, codec, new InitialValues(loader, own)));
        } else if (value != null && depth < MAX_DEPTH && own.contains(OwnClasses.internalName(value.getClass()))) {
            for (Place part : place.parts()) addPlaces(part, field, depth + 1, found);
        }
    }

    /**
     * A class that the program has not used has nothing to send, and its initialiser may be meant only for the nodes. The
     * JDK has no method for this question, but gives such a field a special kind of handle.
     */
    private static boolean isInitialised(Field field) {
        try {
            ProgramStatics.class.getModule().addReads(field.getDeclaringClass().getModule());
            return !MethodHandles.privateLookupIn(field.getDeclaringClass(), MethodHandles.lookup())
                    .unreflectVarHandle(field)
                    .getClass()
                    .getName()
                    .endsWith("LazyInitializingVarHandle");
        } catch (IllegalAccessException closed) {
            return false;
        }
    }
}
