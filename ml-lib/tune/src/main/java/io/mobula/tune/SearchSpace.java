package io.mobula.tune;

import io.mobula.api.Fn;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.ThisProgram;
import io.mobula.run.progress.RecordFields;
import io.mobula.tune.point.StableRandom;
import io.mobula.tune.setup.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The set of all configurations that a sweep can choose from, described by a record or {@linkplain #named by names}.
 *
 * <p>Each component of the record needs a domain, which is the set of its values. An annotation defines it ({@link Uniform}, {@link LogUniform}, {@link IntRange}, {@link LogIntRange} or {@link Choice}), or a call of {@link #with}. A component may itself be a record, whose
 * components then have domains. A component of a sealed type becomes one of the records of that type; so each variant can have its own components, as in this example:
 *
 * {@snippet :
 * sealed interface Optimizer {
 *   record Sgd(@Uniform(min = 0, max = 0.99) double momentum) implements Optimizer {}
 *   record Adam(@LogUniform(min = 1e-9, max = 1e-6) double epsilon) implements Optimizer {}
 * }
 * record Config(@LogUniform(min = 1e-4, max = 1e-1) double rate, @Choice({32, 64, 128}) int width, Optimizer optimizer) {}
 *
 * var space = SearchSpace.of(Config.class).with(Config::rate, Domain.logUniform(1e-3, 1e-2));
 * }
 *
 * <p>Failure: {@link #of} throws {@code IllegalArgumentException} if an annotation is invalid, and {@link #check} throws it if a component has no domain. The message names all such components. Each sweep calls {@link #check} at its start.
 *
 * <p>Thread safety: immutable.
 *
 * @param <C> the configuration record
 */
public final class SearchSpace<C> {
    /** Identifies a component by its record and name. Stored within a {@link SweepPlan}. */
    record Part(Class<?> record, String component) {}

    private final Class<C> type;
    private final Map<Part, Domain<?>> given;
    private final SpaceNode root;
    private final List<String> missing;
    private final SpaceCodec codec;
    private final List<Dimension> dimensions;

    SearchSpace(Class<C> type, Map<Part, Domain<?>> given) {
        SpaceReader reader = new SpaceReader(given);
        this.type = type;
        this.given = given;
        this.root = type == Map.class ? reader.readNamed() : reader.read(type, "");
        this.missing = List.copyOf(reader.missing());
        if (!reader.wrong().isEmpty()) {
            throw new IllegalArgumentException(
                    type.getSimpleName() + " is not a valid search space: " + String.join("; ", reader.wrong()));
        }
        this.codec = new SpaceCodec(root);
        this.dimensions = codec.dimensions();
    }

    private SearchSpace(SearchSpace<C> wider, SpaceNode root) {
        this.type = wider.type;
        this.given = wider.given;
        this.root = root;
        this.missing = wider.missing;
        this.codec = new SpaceCodec(root);
        this.dimensions = codec.dimensions();
    }

    /** Creates a space from the annotations of a record. */
    public static <C> SearchSpace<C> of(Class<C> type) {
        if (type == Map.class) throw new IllegalArgumentException("A space of maps needs names. Use SearchSpace.named");
        return new SearchSpace<>(type, Map.of());
    }

    /**
     * Creates a space without a record. Each configuration is a map with a value for each name.
     *
     * {@snippet :
     * var space = SearchSpace.named(Map.of("rate", Domain.logUniform(1e-4, 1), "width", Domain.choice(32, 64)));
     * }
     *
     * @param domains a {@code SequencedMap} keeps its order in tables and grids; other maps are sorted by name
     */
    @SuppressWarnings("unchecked") // a class has no type arguments
    public static SearchSpace<Map<String, Object>> named(Map<String, ? extends Domain<?>> domains) {
        if (domains.isEmpty()) throw new IllegalArgumentException("The search space has no parameter. Add one");
        Map<Part, Domain<?>> parts = new LinkedHashMap<>();
        RecordFields.<Domain<?>>ordered(domains).forEach((name, domain) -> {
            if (name.isBlank() || name.startsWith("."))
                throw new IllegalArgumentException("'" + name + "' cannot be the name of a parameter");
            parts.put(new Part(Map.class, name), domain);
        });
        return new SearchSpace<>((Class<Map<String, Object>>) (Class<?>) Map.class, parts);
    }

    /**
     * Creates a space without declared parameters. Each trial asks for its own with {@link Trial#suggest}, so a parameter can
     * depend on earlier ones. The trainable gets an empty configuration, and a {@link Result} has the suggested values.
     *
     * <p>As in Optuna, a trial that was stopped or cancelled has no value, so it cannot be the best.
     */
    @SuppressWarnings("unchecked") // a class has no type arguments
    public static SearchSpace<Map<String, Object>> open() {
        return new SearchSpace<>((Class<Map<String, Object>>) (Class<?>) Map.class, Map.of());
    }

    /** Whether {@link #open} has created this space. */
    public boolean isOpen() {
        return type == Map.class && given.isEmpty();
    }

    /** Returns a copy with a domain for a component of the configuration, in place of its annotation. Name the component by its accessor, as in {@code with(Config::rate, …)}. */
    public <V> SearchSpace<C> with(Fn<C, V> component, Domain<V> domain) {
        return with(type, component, domain);
    }

    /** Returns a copy with a domain for a component of an inner record, as in {@code with(Adam.class, Adam::epsilon, …)}. */
    public <R, V> SearchSpace<C> with(Class<R> record, Fn<R, V> component, Domain<V> domain) {
        String name = Body.of(component).memberName();
        RecordComponent known = Stream.of(record.isRecord() ? record.getRecordComponents() : new RecordComponent[0])
                .filter(candidate -> candidate.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The function in with(…) is not an accessor of "
                        + record.getSimpleName() + ". Use a method reference, as in with(" + record.getSimpleName()
                        + "::rate, …)"));
        checkUsed(new Part(record, name));
        checkWhole(known, domain);
        Map<Part, Domain<?>> next = new LinkedHashMap<>(given);
        next.put(new Part(record, name), domain);
        return new SearchSpace<>(type, next);
    }

    private void checkUsed(Part part) {
        var reader = new SpaceReader(given);
        var _ = reader.read(type, "");
        if (!reader.hasRead(part))
            throw new IllegalArgumentException("with(…) sets a domain in " + part.record.getSimpleName()
                    + ", but the search does not vary such a record in " + type.getSimpleName()
                    + ". Name one of its inner records that has no domain of its own");
    }

    /** The compiler allows any numbers in a choice for a whole number. */
    private static void checkWhole(RecordComponent component, Domain<?> domain) {
        Conversion conversion = Conversion.to(component.getType());
        if (!conversion.isWhole() || !(domain instanceof Domain.Values<?>(List<?> choices))) return;
        for (Object choice : choices)
            if (!(choice instanceof Number number
                    && ((Number) conversion.convert(number)).doubleValue() == number.doubleValue()))
                throw new IllegalArgumentException("The choice for " + component.getName() + " names " + choice
                        + ", which is no " + component.getType().getSimpleName() + ". Remove it, or change the type");
    }

    /** Returns this space if all components have a domain, and throws {@code IllegalArgumentException} otherwise. */
    public SearchSpace<C> check() {
        if (missing.isEmpty()) return this;
        String last = missing.getFirst().substring(missing.getFirst().lastIndexOf('.') + 1);
        throw new IllegalArgumentException("%s has no domain for %s. Annotate it, or add with(%s::%s, …)"
                .formatted(type.getSimpleName(), missing, type.getSimpleName(), last));
    }

    /** The class of the configuration record, or {@code Map}. */
    public Class<C> type() {
        return type;
    }

    /**
     * Returns a random configuration. The same arguments always give the same configuration, in every JVM.
     *
     * @param number selects one of the configurations of this seed
     */
    public C sample(long seed, long number) {
        StableRandom random = StableRandom.of(seed, number);
        double[] unit = new double[dimensions().size()];
        for (int d = 0; d < unit.length; d++) unit[d] = random.nextDouble();
        return at(unit);
    }

    /**
     * Returns the number of configurations in the grid.
     *
     * <p>Failure: {@code IllegalArgumentException} if a range of real numbers has no number of {@code points}; {@code ArithmeticException} if the result exceeds a {@code long}.
     */
    public long gridSize() {
        check();
        return root.gridSize();
    }

    /**
     * Returns a configuration of the grid. In the order of the grid, the last component changes fastest.
     *
     * @param index the position in the grid: at least 0 and less than {@link #gridSize}
     */
    public C gridAt(long index) {
        check();
        return type.cast(root.gridAt(index));
    }

    /** The dimensions of the points in this space. Those of a sealed type's records follow the dimension that chooses between them. */
    public List<Dimension> dimensions() {
        check();
        return dimensions;
    }

    /**
     * Returns the configuration at a point.
     *
     * @param point a coordinate from 0 to 1 for each of the {@link #dimensions}. Those whose condition does not hold are ignored
     */
    public C at(double[] point) {
        if (point.length != dimensions().size())
            throw new IllegalArgumentException("The point has " + point.length + " coordinates, but "
                    + type.getSimpleName() + " has " + dimensions.size() + " dimensions");
        return type.cast(root.at(point, 0));
    }

    /**
     * Returns the point of a configuration, which {@link #at} converts back except for rounding. A coordinate is NaN if the condition of its dimension does not hold.
     *
     * <p>Failure: {@code IllegalArgumentException} if a component is outside its domain.
     */
    public double[] pointOf(C config) {
        check();
        return codec.point(config);
    }

    /** The exact form of a configuration, see {@link SpaceCodec}. */
    double[] valuesOf(C config) {
        return codec.values(config);
    }

    boolean contains(C config) {
        try {
            var _ = valuesOf(config);
            return true;
        } catch (IllegalArgumentException outside) {
            return false;
        }
    }

    /** This space's own form of a user's configuration, whose numbers may have other classes. */
    C accepted(Object config) {
        if (!type.isInstance(config)) throw new IllegalArgumentException(config + " is no " + type.getSimpleName());
        if (!(config instanceof Map<?, ?> named)) {
            checkRestorable(type.cast(config));
            return type.cast(config);
        }
        var own = new LinkedHashMap<Object, Object>(named);
        given.forEach((part, domain) -> own.computeIfPresent(
                part.component, (_, value) -> Parameter.find(domain, value).orElse(value)));
        return isOpen() ? type.cast(own) : fromValues(valuesOf(type.cast(own)));
    }

    C fromValues(double[] values) {
        return type.cast(codec.config(values));
    }

    /** Throws {@code IllegalArgumentException} unless {@link #fromValues} can create this configuration again. */
    void checkRestorable(C config) {
        double[] values = valuesOf(config);
        if (!Arrays.equals(values, valuesOf(fromValues(values))))
            throw new IllegalArgumentException("The constructor of " + type.getSimpleName()
                    + " changes the components of " + config
                    + ", so the search cannot identify it. Compute derived values in a method of the record");
    }

    /** Returns this space with fewer choices. */
    SearchSpace<C> withRoot(SpaceNode narrower) {
        return new SearchSpace<>(this, narrower);
    }

    /** A map does not tell the class loader of its program, so a named space gives that of this thread. */
    ClassLoader classes() {
        return type == Map.class ? ThisProgram.loader(SearchSpace.class) : type.getClassLoader();
    }

    SpaceNode root() {
        return root;
    }

    /** The domains that {@link #with} has set. */
    Map<Part, Domain<?>> given() {
        return given;
    }
}
