package io.mobula.config;

import java.util.ArrayList;
import java.util.List;

/** Flags for the JIT compilers of Mobula's JVMs. With the defaults, the compilers take more CPU time than the work in a new process (ADR 70). */
public final class CompilerFlags {
    /** Optimises a method of the AOT cache after 131,072 calls. */
    public static final String OPTIMISED_LATE = "-XX:Tier2InvokeNotifyFreqLog=17";

    /** Replaces {@link #OPTIMISED_LATE} in spare executors, with 16,384 calls: a whole warm-up gets there, a short job does not. */
    public static final String FOR_SPARES = "-XX:Tier2InvokeNotifyFreqLog=14";

    /**
     * For methods that the AOT cache knows, which are those of Mobula and the JDK. They run as code of the C1 compiler until
     * they have been called 131,072 times, and only then go to the optimising compiler. The cipher of TLS goes
     * there early, because only optimised code uses the processor's instructions for it, which are ten times as fast.
     */
    private static final List<String> FOR_CACHED_CODE = List.of(
            "-XX:+UnlockDiagnosticVMOptions",
            OPTIMISED_LATE,
            "-XX:Tier2BackedgeNotifyFreqLog=20",
            "-XX:CompileCommand=quiet",
            "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.G*::*,0.01");

    /** Without this, Java 25 interprets a method a hundred times as long if the cache's training run called it rarely. Later versions may refuse the flag. */
    public static final String FOR_JAVA_25 = "-XX:Tier0ProfileDelayFactor=1";

    /**
     * For executors, whose libraries are not in the AOT cache's training data. A method is optimised after ten times as many
     * calls as usual. A method with a long loop, as users' computations have, is optimised as early as in any JVM.
     */
    public static final List<String> FOR_EXECUTORS =
            List.of("-XX:Tier4InvocationThreshold=50000", "-XX:Tier4CompileThreshold=75000");

    /**
     * For the control API, and a node that runs no tasks itself. Most of their methods are called a few times for each request, and so never leave
     * the stage in which they count their branches and calls. That counting would double their time.
     */
    public static final List<String> WITHOUT_USER_CODE = List.of(
            "-XX:Tier4InvocationThreshold=100000",
            "-XX:Tier4MinInvocationThreshold=12000",
            "-XX:Tier4CompileThreshold=300000",
            "-XX:Tier4BackEdgeThreshold=800000",
            "-XX:Tier3InvokeNotifyFreqLog=13",
            "-XX:Tier3BackedgeNotifyFreqLog=16",
            "-XX:-C1ProfileBranches",
            "-XX:-C1ProfileCalls",
            "-XX:-C1ProfileVirtualCalls",
            "-XX:-C1ProfileInlinedCalls",
            "-XX:-C1ProfileCheckcasts");

    private CompilerFlags() {}

    /** The flags for a JVM of the same Java as this one that has an AOT cache. */
    public static List<String> forCachedCode() {
        var flags = new ArrayList<>(FOR_CACHED_CODE);
        if (Runtime.version().feature() == 25) flags.add(FOR_JAVA_25);
        return flags;
    }
}
