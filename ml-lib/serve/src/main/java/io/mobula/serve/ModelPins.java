package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.asset.ModelStore;
import io.mobula.run.record.RecordJournal;
import io.mobula.serve.util.RetriedCalls;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pins the versions of models that the controller keeps for a deployment, so that their asset keeps them. */
record ModelPins(Mobula mobula, ActorHandle<Controller> controller) {

    private static final Logger LOG = LoggerFactory.getLogger(ModelPins.class);

    /** Like {@link #kept(String)}, without starting a controller. */
    static Map<Long, String> kept(Mobula mobula, String deployment) {
        return mobula.withNamespace(Serve.NAMESPACE)
                .find(Controller.class, Controller.NAME)
                .map(controller -> new ModelPins(mobula, controller).kept(deployment))
                .orElse(Map.of());
    }

    /** The model of each kept version of a deployment, such as {@code delays@7}. */
    Map<Long, String> kept(String deployment) {
        Map<Long, String> models = RetriedCalls.get(() -> controller.call(c -> c.modelVersions(deployment)));
        return new TreeMap<>(models);
    }

    /**
     * Makes a change to a deployment, and updates its pins.
     *
     * @param added the model that the change deploys. It is pinned first, so that a crash leaves a pin too many, and none too few
     */
    <T> T around(String deployment, Optional<String> added, Supplier<T> change) {
        List<String> before = Stream.concat(kept(deployment).values().stream(), added.stream())
                .toList();
        if (before.isEmpty()) return change.get();
        if (added.isPresent()) pin(deployment, before, before);
        try {
            return change.get();
        } finally {
            try {
                pin(deployment, before, kept(deployment).values());
            } catch (MobulaException failure) {
                LOG.warn("Deployment {} may still pin the versions {}: {}", deployment, before, failure.getMessage());
            }
        }
    }

    /** Removes the pins of a deployment that has had these models. */
    void release(String deployment, Collection<String> models) {
        if (!models.isEmpty()) pin(deployment, models, List.of());
    }

    private void pin(String deployment, Collection<String> before, Collection<String> wanted) {
        var numbers = new TreeMap<String, Set<Integer>>();
        for (String reference : Stream.concat(before.stream(), wanted.stream()).toList()) {
            if (DeployedModel.isInMlflow(reference)) continue;
            int at = reference.lastIndexOf('@');
            Set<Integer> ofModel = numbers.computeIfAbsent(reference.substring(0, at), _ -> new TreeSet<>());
            if (wanted.contains(reference)) ofModel.add(Integer.valueOf(reference.substring(at + 1)));
        }
        var store = new ModelStore(RecordJournal.of(RunStorage.of(mobula)));
        numbers.forEach((model, pinned) -> store.setDeployed(model, deployment, pinned, System.currentTimeMillis()));
    }
}
