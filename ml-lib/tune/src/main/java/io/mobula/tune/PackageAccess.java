package io.mobula.tune;

import io.mobula.tune.rank.TrialRanking;
import io.mobula.tune.setup.SweepAccess;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the subpackages the members of this package that are not public. */
enum PackageAccess implements SweepAccess {
    INSTANCE;

    @Override
    public SweepException exception(SweepException.Code code, String sweep, String message, @Nullable Throwable cause) {
        return new SweepException(code, sweep, message, cause);
    }

    @Override
    public <C, M> Results<C, M> results(String sweep, TrialRanking<M> ranking, List<Result<C, M>> all) {
        return new Results<>(sweep, ranking, all);
    }

    @Override
    public <C> List<Double> valuesOf(SearchSpace<C> space, C config) {
        return Arrays.stream(space.valuesOf(config)).boxed().toList();
    }

    @Override
    public <C> C fromValues(SearchSpace<C> space, List<Double> values) {
        return space.fromValues(values.stream().mapToDouble(x -> x).toArray());
    }

    @Override
    public <C> void checkRestorable(SearchSpace<C> space, C config) {
        space.checkRestorable(config);
    }

    @Override
    public <C> C accepted(SearchSpace<C> space, Object config) {
        return space.accepted(config);
    }

    @Override
    public ClassLoader classes(SearchSpace<?> space) {
        return space.classes();
    }

    @Override
    public String text(SearchSpace<?> space) {
        return EarlierSpace.textOf(space.root());
    }

    @Override
    public <C> Optional<SearchSpace<C>> earlier(SearchSpace<C> present, String text) {
        return EarlierSpace.of(present, text);
    }

    @Override
    public List<String> logScaled(SearchSpace<?> space) {
        return logScaled(space.root(), "").distinct().toList();
    }

    private static Stream<String> logScaled(SpaceNode node, String name) {
        return switch (node) {
            case SpaceNode.Leaf leaf ->
                leaf.domain() instanceof Domain.LogWhole
                                || (leaf.domain() instanceof Domain.Real real && real.scale() == Domain.Scale.LOG)
                        ? Stream.of(name)
                        : Stream.empty();
            case SpaceNode.Sum sum -> sum.variants().stream().flatMap(variant -> logScaled(variant, name));
            case SpaceNode.Group group -> {
                List<String> components = group.names();
                Stream<String> names = Stream.empty();
                for (int i = 0; i < components.size(); i++) {
                    String inner = (name.isEmpty() ? "" : name + ".") + components.get(i);
                    names = Stream.concat(names, logScaled(group.parts().get(i), inner));
                }
                yield names;
            }
        };
    }
}
