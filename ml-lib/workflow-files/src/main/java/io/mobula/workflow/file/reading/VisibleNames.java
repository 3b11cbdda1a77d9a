package io.mobula.workflow.file.reading;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.file.body.Round;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Names;
import io.mobula.workflow.file.expression.PartitionSources;
import io.mobula.workflow.file.expression.Shape;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The names that the expressions of one group of steps may use: its own, and those of the groups around it. */
public final class VisibleNames implements Names {
    public static final String STEPS = "steps.";

    private static final int MOST_VARIABLE_CHARS = 8 << 20;

    /** The state that all groups of a file share. */
    private static final class WholeFile {
        final FileZone zone;

        /** The steps of all groups, also those that are not visible in one. */
        final Set<String> steps;

        final Set<String> used = new HashSet<>();

        /** The size of each variable, and of all its uses together. */
        final Map<String, Integer> variableChars = new HashMap<>();

        final Set<String> variablesWithPartition = new HashSet<>();

        long usedChars;

        WholeFile(FileZone zone, Set<String> steps) {
            this.zone = zone;
            this.steps = steps;
        }
    }

    private final Optional<VisibleNames> outer;
    private final WholeFile file;
    private final Map<String, Checked> own = new TreeMap<>();

    /** The names declared here that an expression has read. */
    private final Set<String> read = new HashSet<>();
    /** The steps here that have a condition. */
    private final Set<String> conditional = new HashSet<>();

    /** Whether a cache applies to all steps here. */
    private boolean isCached;
    /** Whether the tasks here get the cache of the file's defaults. */
    private boolean takesDefaultCache;
    /** Whether a step here or further in has a cache. */
    private boolean containsCache;
    /** Whether a file that runs here or further in has a cached step. */
    private boolean containsCachedFile;
    /** Whether a loop here or further in, also in another file, repeats the same steps until their answer changes. */
    private boolean containsPolling;

    private VisibleNames(Optional<VisibleNames> outer, WholeFile file) {
        this.outer = outer;
        this.file = file;
        isCached = outer.isPresent() && outer.get().isCached;
        takesDefaultCache = outer.isEmpty() || outer.get().takesDefaultCache;
    }

    public static VisibleNames root(FileZone zone, Set<String> allSteps) {
        return new VisibleNames(Optional.empty(), new WholeFile(zone, allSteps));
    }

    public VisibleNames inner() {
        return new VisibleNames(Optional.of(this), file);
    }

    public VisibleNames inner(String parameter, Shape shape) {
        VisibleNames inner = inner();
        inner.declare(parameter, shape);
        return inner;
    }

    /** These names and those of the step's partition, unless a map has given that name to its item. */
    public VisibleNames withPartition() {
        VisibleNames inner = inner();
        if (find(PartitionSources.NAME).isEmpty()) inner.own.putAll(PartitionSources.BY_NAME);
        return inner;
    }

    /** These names, for a step with a cache. */
    public VisibleNames withCache() {
        for (VisibleNames names = this; names != null; names = names.outer.orElse(null)) names.containsCache = true;
        VisibleNames inner = inner();
        inner.isCached = true;
        return inner;
    }

    /** These names, for steps that inherit no cache. */
    public VisibleNames withoutCache() {
        VisibleNames inner = inner();
        inner.isCached = false;
        inner.takesDefaultCache = false;
        return inner;
    }

    public boolean takesDefaultCache() {
        return takesDefaultCache;
    }

    /** Whether a cache applies to any of the steps that were read with these names. */
    public boolean hasCachedStep() {
        return isCached || containsCache;
    }

    public boolean hasCachedFile() {
        return containsCachedFile;
    }

    public void notePolling() {
        containsPolling = true;
        outer.ifPresent(VisibleNames::notePolling);
    }

    private void noteCachedFile() {
        containsCachedFile = true;
        outer.ifPresent(VisibleNames::noteCachedFile);
    }

    /** Notes a file that runs here. Returns false if a cache of this file would apply to a loop of it that polls. */
    public boolean addInnerFile(VisibleNames top) {
        if (top.containsCache || top.containsCachedFile) noteCachedFile();
        if (top.containsPolling) notePolling();
        return !(isCached && top.containsPolling);
    }

    public void declare(String name, Shape shape) {
        own.put(name, Checked.read(name, shape));
    }

    /** Lets a name stand for an expression. */
    public void define(String name, Checked value) {
        own.put(name, value);
        file.variableChars.put(name, value.expression().toString().length());
        if (Expression.reads(List.of(value.expression())).stream().anyMatch(PartitionSources::contains))
            file.variablesWithPartition.add(name);
    }

    /** The names that the expressions of the file have read so far. */
    public Set<String> used() {
        return file.used;
    }

    /** Whether an expression has read this name, and has got the one that is declared here. */
    public boolean hasRead(String name) {
        return read.contains(name);
    }

    /** Checks that a step may come after this one, and returns the name. */
    public String await(String step) {
        if (declaring(step).isEmpty()) throw new IllegalArgumentException(unknown(step));
        return step;
    }

    private Optional<VisibleNames> declaring(String name) {
        return own.containsKey(name) ? Optional.of(this) : outer.flatMap(names -> names.declaring(name));
    }

    public void markConditional(String step) {
        conditional.add(step);
    }

    boolean isConditional(String step) {
        return conditional.contains(step)
                || outer.filter(names -> names.isConditional(step)).isPresent();
    }

    public Optional<Checked> find(String name) {
        return Optional.ofNullable(own.get(name)).or(() -> outer.flatMap(names -> names.find(name)));
    }

    @Override
    public Checked resolve(String name) {
        file.used.add(name);
        declaring(name).ifPresent(names -> names.read.add(name));
        file.usedChars += file.variableChars.getOrDefault(name, 0);
        if (file.usedChars > MOST_VARIABLE_CHARS && file.variableChars.containsKey(name))
            throw new IllegalArgumentException(
                    "with its variables written out, the file has more than 8 MiB. Keep data in other files");
        Checked value = find(name).orElseThrow(() -> new IllegalArgumentException(unknown(name)));
        if (file.variablesWithPartition.contains(name)
                && find(PartitionSources.NAME + ".start").isEmpty())
            throw new IllegalArgumentException(name + " reads the partition. " + unknown(PartitionSources.NAME));
        return value;
    }

    @Override
    public FileZone zone() {
        return file.zone;
    }

    private String unknown(String name) {
        String group = name.substring(0, name.indexOf('.') + 1);
        String word = name.substring(group.length());
        if (group.equals(STEPS) && file.steps.contains(word))
            return "step " + quote(word) + " is not visible here. A step sees those of its own \"steps\" and of the"
                    + " groups around it; read the result of a block or a map through its \"result\"";
        if (name.equals("item"))
            return "\"item\" exists only within the steps of \"for-each\", unless \"as\" renames it";
        if (name.equals(Round.NAME)) return "\"loop\" exists only within a step with \"until\"";
        if (name.equals("failure")) return "\"failure\" exists only within \"on-failure\"";
        if (name.equals("outcome")) return "\"outcome\" exists only within \"finally\"";
        if (name.equals(PartitionSources.NAME))
            return "\"partition\" exists only in the work of a task, such as its command, and not if the task produces an"
                    + " asset without \"partitions\". Elsewhere, read cause.partition";
        if (name.equals("secrets"))
            return "an expression cannot read secrets. Give the step a variable or a header with \"secrets: {TOKEN: shop-token}\"";
        var known = new TreeSet<String>(group.isEmpty() ? GROUPS : Set.of());
        for (VisibleNames names = this; names != null; names = names.outer.orElse(null))
            for (String other : names.own.keySet())
                if (group.isEmpty() ? !other.contains(".") : other.startsWith(group))
                    known.add(other.substring(group.length()));
        String noun = switch (group) {
            case STEPS -> "step";
            case "input." -> "input";
            case "vars." -> "variable";
            default -> "name";
        };
        return "there is no " + noun + " " + quote(noun.equals("name") ? name : word) + " here. "
                + Names.advice(word, known, noun + "s");
    }
}
