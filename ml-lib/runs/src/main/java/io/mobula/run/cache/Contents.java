package io.mobula.run.cache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mobula.api.ActorHandle;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.UsedCode;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.log.Values;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the parts of values that lead to code. Confined to one thread while it is filled. */
final class Contents {
    private static final Pattern CLASS_NAME = Pattern.compile("([a-z][\\w$]*\\.)+[A-Z][\\w$]*");
    private static final Set<String> COMMANDS =
            Set.of("io.mobula.workflow.Command", "io.mobula.workflow.file.body.CommandRecipe");
    private static final int MAX_NAME_CHARS = 300;
    private static final int MAX_NAMES = 10_000;

    /** The lambdas, each with its {@link CodeHash}, which orders them independently of their names. */
    private final Map<BodyCode, Long> lambdas = new HashMap<>();

    final NavigableSet<String> objects = new TreeSet<>();
    private final NavigableSet<String> types = new TreeSet<>();
    private final NavigableSet<String> texts = new TreeSet<>();
    /** The environment variables that are set, and that a command names. */
    final NavigableSet<String> variables = new TreeSet<>();
    /** The digests of the {@link CountedFiles}. */
    final Map<String, String> projectFiles = new TreeMap<>();
    /** The digests of the {@link Orders}. */
    final List<String> orders = new ArrayList<>();
    /** Whether a value may contain classes that are not collected. */
    boolean isPartial;

    /** Collects from a value, and returns its digest. Refs count by their values. */
    String add(@Nullable Object value, Values values, UnaryOperator<Object> replace) {
        var found = new Orders();
        ValueDigest digest = values.digest(value, part -> note(found.note(replace.apply(part)), values));
        if (digest.classes().stream().map(Class::getName).anyMatch(COMMANDS::contains)) addVariables(value, values);
        found.digest(values).ifPresent(orders::add);
        for (Class<?> type : digest.classes()) objects.add(type.getName());
        digest.lambdas().forEach(this::addCode);
        return digest.sha256();
    }

    void addCode(Body body) {
        lambdas.put(body.code(), CodeHash.ofOwnCode(body));
    }

    /** How much of the program counts for this code with these values. */
    UsedCode.Extent extentWith(UsedCode code) {
        return isPartial ? UsedCode.Extent.PROGRAM : code.extent();
    }

    private void addVariables(@Nullable Object command, Values values) {
        var _ = values.digest(command, part -> {
            Object text = part instanceof byte[] script ? new String(script, ISO_8859_1) : part;
            if (text instanceof String words)
                UsedCode.variablesIn(words).filter(System.getenv()::containsKey).forEach(variables::add);
            return part;
        });
    }

    private Object note(Object part, Values values) {
        switch (part) {
            case ObjectRef<?> ref -> {
                return new Object[] {"ref", ref.get()};
            }
            case ActorHandle<?> actor -> {
                return values.save(actor, "an actor that a cached step uses")
                        .saved()
                        .bytes();
            }
            case CacheIdentity replaced -> {
                return replaced.inCacheKey();
            }
            case CountedFiles(Map<String, String> digests) -> projectFiles.putAll(digests);
            case Class<?> type when !type.isArray() && !type.isPrimitive() -> types.add(type.getName());
            case String text
            when text.length() <= MAX_NAME_CHARS && CLASS_NAME.matcher(text).matches() -> addTexts(List.of(text));
            default -> {}
        }
        return part;
    }

    void addTexts(Collection<String> names) {
        if (texts.size() < MAX_NAMES) texts.addAll(names);
        else isPartial = true;
    }

    void addAll(Contents other) {
        lambdas.putAll(other.lambdas);
        objects.addAll(other.objects);
        types.addAll(other.types);
        texts.addAll(other.texts);
        projectFiles.putAll(other.projectFiles);
        variables.addAll(other.variables);
        orders.addAll(other.orders);
        isPartial |= other.isPartial;
    }

    UsedCode.Roots roots(BodyCode body) {
        var methods = new ArrayList<>(lambdas.keySet());
        methods.sort(Comparator.comparing(lambdas::get));
        methods.addFirst(body);
        return new UsedCode.Roots(methods, List.copyOf(objects), List.copyOf(types), List.copyOf(texts));
    }
}
