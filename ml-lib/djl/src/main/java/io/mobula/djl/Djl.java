package io.mobula.djl;

import ai.djl.engine.Engine;
import ai.djl.engine.EngineException;
import io.mobula.djl.DjlException.Code;

/** Starts DJL's PyTorch engine without telemetry and without downloads. */
public final class Djl {
    private static final String ENGINE = "PyTorch";

    private Djl() {}

    /**
     * Returns the PyTorch engine, and loads its native library at the first call.
     *
     * <p>When DJL starts, it contacts the metadata service of cloud machines and downloads native libraries that it
     * lacks. To prevent both, this method first sets the system properties {@code OPT_OUT_TRACKING} and
     * {@code ai.djl.offline} to {@code true}, unless they have a value. So call it before any other use of DJL in a
     * process. {@link ParallelModel#on} calls it.
     *
     * <p>Failure: {@link DjlException} with {@link Code#ENGINE_MISSING}.
     */
    public static Engine engine() {
        System.getProperties().putIfAbsent("OPT_OUT_TRACKING", "true");
        System.getProperties().putIfAbsent("ai.djl.offline", "true");
        if (!Engine.hasEngine(ENGINE))
            throw new DjlException(
                    Code.ENGINE_MISSING,
                    "DJL's PyTorch engine is not on the class path. Add ai.djl.pytorch:pytorch-engine:"
                            + Engine.getDjlVersion() + ", " + nativeLibraries() + " to the program.");
        try {
            return Engine.getEngine(ENGINE);
        } catch (EngineException e) {
            Throwable cause = e;
            while (cause.getCause() != null) cause = cause.getCause();
            String remedy = String.valueOf(cause.getMessage()).contains("another classloader")
                    ? "Only one class loader of a JVM can load it, so start this program in a JVM of its own."
                    : "Add " + nativeLibraries() + " to the program. DJL unpacks them to DJL_CACHE_DIR, by default"
                            + " ~/.djl.ai, which must be writable.";
            throw new DjlException(
                    Code.ENGINE_MISSING, "PyTorch's native library cannot be loaded (" + cause + "). " + remedy, e);
        }
    }

    private static String nativeLibraries() {
        return "ai.djl.pytorch:pytorch-jni and ai.djl.pytorch:pytorch-native-cpu with the classifier for "
                + System.getProperty("os.name") + " on " + System.getProperty("os.arch");
    }
}
