package io.mobula.tune;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Builds the tree of a {@link SearchSpace} from a configuration record. It collects all errors, so that the user sees them at once. Only for one thread. */
final class SpaceReader {
    /** Takes the place of an invalid component. No values are created from it. */
    private static final SpaceNode WRONG = new SpaceNode.Sum("", List.of());

    private final Map<SearchSpace.Part, Domain<?>> given;
    private final List<String> missing = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();
    private final Set<SearchSpace.Part> seen = new HashSet<>();
    private final Deque<Class<?>> above = new ArrayDeque<>();

    SpaceReader(Map<SearchSpace.Part, Domain<?>> given) {
        this.given = given;
    }

    /** The components without a domain, by their paths. */
    List<String> missing() {
        return missing;
    }

    /** Messages about all other errors. */
    List<String> wrong() {
        return wrong;
    }

    /** Whether the tree that was read has this component. */
    boolean hasRead(SearchSpace.Part part) {
        return seen.contains(part);
    }

    SpaceNode read(Class<?> type, String path) {
        if (above.contains(type))
            return wrong(path, type.getSimpleName() + " contains itself, so its values would be infinitely large");
        if (type.isRecord()) {
            above.push(type);
            SpaceNode product = product(type, path.isEmpty() ? "" : path + ".");
            above.pop();
            return product;
        }
        if (!type.isSealed()) {
            return wrong(path, type.getSimpleName() + " is neither a record nor a sealed type of records");
        }
        above.push(type);
        List<SpaceNode> variants = Stream.of(type.getPermittedSubclasses())
                .map(variant -> read(variant, variant.isRecord() ? path + "." + variant.getSimpleName() : path))
                .toList();
        above.pop();
        return new SpaceNode.Sum(path.isEmpty() ? type.getSimpleName() : path, variants);
    }

    /** The tree of a space without a record, which has only the given domains. */
    SpaceNode readNamed() {
        List<SpaceNode> parts = new ArrayList<>();
        given.forEach((part, domain) -> parts.add(new SpaceNode.Leaf(part.component(), domain, Conversion.NONE)));
        List<String> names =
                given.keySet().stream().map(SearchSpace.Part::component).toList();
        return new SpaceNode.Named(names, parts);
    }

    private SpaceNode product(Class<?> record, String prefix) {
        RecordComponent[] components = record.getRecordComponents();
        List<SpaceNode> parts = new ArrayList<>();
        for (RecordComponent component : components)
            parts.add(component(record, component, prefix + component.getName()));
        try {
            Constructor<?> constructor = record.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            List<Field> fields = new ArrayList<>();
            for (RecordComponent component : components) fields.add(record.getDeclaredField(component.getName()));
            fields.forEach(field -> field.setAccessible(true));
            return new SpaceNode.Product(constructor, fields, parts);
        } catch (NoSuchMethodException | NoSuchFieldException | InaccessibleObjectException e) {
            return wrong(
                    prefix,
                    record.getName() + " cannot be created: " + e.getMessage()
                            + ". If it is in a named module, the module must open its package");
        }
    }

    private SpaceNode component(Class<?> record, RecordComponent component, String path) {
        Class<?> type = component.getType();
        try {
            Optional<Domain<?>> domain = Optional.<Domain<?>>ofNullable(
                            given.get(new SearchSpace.Part(record, component.getName())))
                    .or(() -> Annotated.domain(component));
            seen.add(new SearchSpace.Part(record, component.getName()));
            if (domain.isPresent()) return new SpaceNode.Leaf(path, domain.get(), Conversion.to(type));
        } catch (IllegalArgumentException e) {
            return wrong(path, String.valueOf(e.getMessage()));
        }
        // Enums are excluded because an enum whose constants have bodies is also a sealed type.
        if (type.isRecord() || (type.isSealed() && !type.isEnum())) return read(type, path);
        missing.add(path);
        return WRONG;
    }

    private SpaceNode wrong(String path, String what) {
        wrong.add(path.isEmpty() ? what : path + ": " + what);
        return WRONG;
    }
}
