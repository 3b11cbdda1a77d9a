package io.mobula.xgboost;

import io.mobula.xgboost.BoostingException.Code;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/** Sets XGBoost's parameter {@code device} to the GPU that the rank or the trial was given. */
final class DeviceChoice {
    private static final String DEVICE = "device";

    private DeviceChoice() {}

    /**
     * @param gpus the numbers of the given devices
     * @param isUsable whether the native library computes on a device such as {@code cuda:1}
     */
    static Map<String, List<String>> apply(
            Map<String, List<String>> parameters, List<Integer> gpus, Predicate<String> isUsable) {
        List<String> asked = parameters.getOrDefault(DEVICE, List.of());
        if (asked.equals(List.of("cpu")) || (asked.isEmpty() && gpus.isEmpty())) return parameters;
        if (!asked.isEmpty() && !List.of("cuda", "gpu").contains(asked.getFirst()))
            throw refused(asked, "the node chooses the GPU. Write cuda or cpu, or leave it out.");
        if (gpus.isEmpty())
            throw refused(asked, "this work has no GPU. Add one to its resources, or leave the device out.");
        String device = "cuda:" + gpus.getFirst();
        if (isUsable.test(device)) {
            var chosen = new TreeMap<>(parameters);
            chosen.put(DEVICE, List.of(device));
            return chosen;
        }
        String why = "this build of XGBoost cannot use " + device
                + ". Use xgboost4j-spark-gpu_2.12 in place of xgboost4j_2.12, and check the driver.";
        if (!asked.isEmpty()) throw refused(asked, why);
        LoggerFactory.getLogger(DeviceChoice.class).warn("Training on the CPU, because {}", why);
        return parameters;
    }

    private static BoostingException refused(List<String> asked, String why) {
        return new BoostingException(Code.XGBOOST_BAD_PARAMETER, "The device is " + asked.getFirst() + ", but " + why);
    }
}
