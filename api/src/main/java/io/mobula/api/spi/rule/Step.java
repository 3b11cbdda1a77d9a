package io.mobula.api.spi.rule;

import java.util.List;

/**
 * The result of a decision: the new state, and the effects to carry out, in this order.
 *
 * @param <S> the type of the state
 * @param <E> the type of the effects
 */
public record Step<S, E>(S state, List<E> effects) {
    public Step {
        effects = List.copyOf(effects);
    }

    public static <S, E> Step<S, E> of(S state) {
        return new Step<>(state, List.of());
    }

    public static <S, E> Step<S, E> of(S state, E effect) {
        return new Step<>(state, List.of(effect));
    }

    public static <S, E> Step<S, E> of(S state, E first, E second) {
        return new Step<>(state, List.of(first, second));
    }
}
