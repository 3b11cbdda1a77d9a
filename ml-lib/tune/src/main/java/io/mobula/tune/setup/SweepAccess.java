package io.mobula.tune.setup;

import io.mobula.tune.Result;
import io.mobula.tune.Results;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.SweepException;
import io.mobula.tune.rank.TrialRanking;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations that a sweep needs, and that the package {@code tune} does not make public. */
public interface SweepAccess {
    /** The class loader for the saved reports and checkpoints of a sweep in this space. */
    ClassLoader classes(SearchSpace<?> space);

    SweepException exception(SweepException.Code code, String sweep, String message, @Nullable Throwable cause);

    <C, M> Results<C, M> results(String sweep, TrialRanking<M> ranking, List<Result<C, M>> all);

    /** The numbers that describe a configuration exactly, one for each dimension. Saved sweeps store them. */
    <C> List<Double> valuesOf(SearchSpace<C> space, C config);

    <C> C fromValues(SearchSpace<C> space, List<Double> values);

    /** Throws {@code IllegalArgumentException} unless the values of the configuration lead back to it. */
    <C> void checkRestorable(SearchSpace<C> space, C config);

    /** The space's own form of a user's configuration. Throws {@code IllegalArgumentException} if the space lacks it. */
    <C> C accepted(SearchSpace<C> space, Object config);

    /** The text of a space that a saved sweep stores. */
    String text(SearchSpace<?> space);

    /** Rebuilds a saved space from its text; empty unless the present space equals it or only has more choices. */
    <C> Optional<SearchSpace<C>> earlier(SearchSpace<C> present, String text);

    /** The names of the components with a logarithmic scale. */
    List<String> logScaled(SearchSpace<?> space);
}
