package io.mobula.serve;

import io.mobula.api.resource.Resources;
import io.mobula.serve.core.ErrorLimit;
import io.mobula.serve.core.HealthLimits;
import io.mobula.serve.core.ScalingRule;
import io.mobula.serve.core.Split;
import io.mobula.serve.routing.KeyRule;
import io.mobula.serve.routing.KeySource;
import io.mobula.workflow.Mlflow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The options of a {@link Deployment}. Only {@link #with} changes them, and only in a new copy, so that deployments stay immutable. */
final class Options implements Cloneable {
    int replicas = 1;
    Resources each = Resources.none();
    /** Empty unless the user has chosen it. */
    Optional<Integer> maxOngoing = Optional.empty();

    int maxQueued = 256;
    int retries = 3;
    int batchMax = 32;
    /** Empty if batches adapt to the load. */
    Optional<Duration> batchWait = Optional.empty();

    Duration timeout = Duration.ofSeconds(60);
    Duration deployTimeout = Duration.ofMinutes(2);
    HealthLimits health = HealthLimits.DEFAULT;
    Optional<Duration> drainTimeout = Optional.empty();
    Optional<Duration> asyncTimeout = Optional.empty();
    Optional<String> tokenHash = Optional.empty();
    Optional<ScalingRule> scaling = Optional.empty();
    Optional<Split> split = Optional.empty();
    Optional<ErrorLimit> errorLimit = Optional.empty();
    Optional<Double> targetMetric = Optional.empty();
    Optional<KeySource> key = Optional.empty();
    Optional<Integer> objectsOfKeys = Optional.empty();
    List<Path> files = List.of();
    Map<String, String> environment = Map.of();

    /** A reference such as {@code delays@champion}; during a deploy, that of the chosen version. */
    Optional<String> model = Optional.empty();

    Optional<Mlflow> mlflow = Optional.empty();

    /** The program that each replica starts, in place of a factory. */
    Optional<Server> server = Optional.empty();

    /** Gives the {@link VersionIdentity#entryHash} of an entry of a file. */
    Supplier<Optional<String>> entryHash = Optional::empty;

    Options with(Consumer<Options> change) {
        try {
            var copy = (Options) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Only Mobula's own classes are known to be thread safe. */
    int maxOngoing(Class<?> type) {
        if (maxOngoing.isPresent()) return maxOngoing.get();
        if (server.isPresent()) return Server.DEFAULT_MAX_ONGOING;
        return type == ModelServer.class ? ModelServer.DEFAULT_MAX_ONGOING : 1;
    }

    Facts.Limits limits(Class<?> type) {
        return new Facts.Limits(
                replicas,
                maxOngoing(type),
                maxQueued,
                retries,
                batchMax,
                batchWait.orElse(Duration.ZERO),
                timeout,
                deployTimeout,
                batchWait.isEmpty());
    }

    KeyRule keyRule() {
        return new KeyRule(key, objectsOfKeys.isPresent());
    }

    Facts.Rules rules() {
        return new Facts.Rules(scaling, split, errorLimit);
    }
}
