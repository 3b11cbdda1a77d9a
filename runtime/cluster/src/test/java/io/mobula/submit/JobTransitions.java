package io.mobula.submit;

import io.mobula.api.spi.rule.Transitions;
import java.util.List;

/** Exposes this package's transition tables to tests in other packages. */
public final class JobTransitions {
    public static final List<Transitions<?>> ALL = List.of(JobLife.MOVES);

    private JobTransitions() {}
}
