package io.mobula.tune;

import io.mobula.tune.state.SweepDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rebuilds the space of a saved sweep from its text in {@link SweepDefinition} and the space of this program, which may have more choices and more records in its sealed types. The earlier ones must keep their order.
 */
final class EarlierSpace {
    private final String text;
    private int position;

    private EarlierSpace(String text) {
        this.text = text;
    }

    /** Empty if the spaces differ in another way. */
    static <C> Optional<SearchSpace<C>> of(SearchSpace<C> present, String saved) {
        if (textOf(present.root()).equals(saved)) return Optional.of(present);
        return new EarlierSpace(saved)
                .match(present.root())
                .filter(root -> textOf(root).equals(saved))
                .map(present::withRoot);
    }

    private Optional<SpaceNode> match(SpaceNode node) {
        return switch (node) {
            case SpaceNode.Leaf(String path, Domain.Values<?> choice, Conversion conversion) ->
                subset(path + "=choice", List.<Object>copyOf(choice.values()), this::matchValue)
                        .filter(kept -> !kept.isEmpty())
                        .map(kept -> new SpaceNode.Leaf(path, new Domain.Values<>(kept), conversion));
            case SpaceNode.Leaf leaf -> Optional.of(node).filter(_ -> skip(textOf(leaf)));
            case SpaceNode.Group group ->
                subset(group.type().getSimpleName(), group.parts(), this::match)
                        .filter(kept -> kept.size() == group.parts().size())
                        .map(kept -> group.withParts(kept));
            case SpaceNode.Sum(String name, List<SpaceNode> variants) ->
                subset("oneOf", variants, this::match).map(kept -> new SpaceNode.Sum(name, kept));
        };
    }

    private Optional<Object> matchValue(Object value) {
        return Optional.of(value).filter(_ -> skip(SweepDefinition.value(value)));
    }

    /** Reads a list such as {@code name(a, b)}, and returns the items that it contains. */
    private <T> Optional<List<T>> subset(String name, List<T> items, Function<T, Optional<T>> matcher) {
        if (!skip(name + "(")) return Optional.empty();
        List<T> kept = new ArrayList<>();
        for (T item : items) {
            int start = position;
            Optional<T> found = kept.isEmpty() || skip(", ") ? matcher.apply(item) : Optional.empty();
            boolean whole = text.startsWith(", ", position) || text.startsWith(")", position);
            if (found.isPresent() && whole) kept.add(found.get());
            else position = start;
        }
        return skip(")") ? Optional.of(kept) : Optional.empty();
    }

    private boolean skip(String expected) {
        if (!text.startsWith(expected, position)) return false;
        position += expected.length();
        return true;
    }

    /** The text is stored and compared, so its form never changes. */
    static String textOf(SpaceNode node) {
        return switch (node) {
            case SpaceNode.Leaf leaf -> leaf.path() + "=" + SweepDefinition.domain(leaf.domain());
            case SpaceNode.Group group ->
                group.type().getSimpleName()
                        + SweepDefinition.values(group.parts().stream().map(EarlierSpace::textOf));
            case SpaceNode.Sum sum ->
                "oneOf" + SweepDefinition.values(sum.variants().stream().map(EarlierSpace::textOf));
        };
    }
}
