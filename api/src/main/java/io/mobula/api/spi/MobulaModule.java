package io.mobula.api.spi;

import java.util.ArrayList;
import java.util.List;

/**
 * A module of Mobula that every node has. {@link #ALL} is the only list of them.
 *
 * @param jar the name of its artifact
 * @param marker the internal name of one of its classes. It identifies the module in a folder or in a renamed jar
 */
public record MobulaModule(String jar, String marker, Kind kind) {
    public enum Kind {
        /** The runtime and the libraries both use it. */
        SHARED,
        RUNTIME,
        LIBRARY
    }

    public static final List<MobulaModule> ALL = List.of(
            new MobulaModule("mobula-api", "io/mobula/api/Mobula", Kind.SHARED),
            new MobulaModule("mobula-migration", "io/mobula/migration/AllMigrations", Kind.SHARED),
            new MobulaModule("mobula-cluster-config", "io/mobula/config/MobulaConfig", Kind.RUNTIME),
            new MobulaModule("mobula-bytecode", "io/mobula/bytecode/ClassFileAnalysis", Kind.RUNTIME),
            new MobulaModule("mobula-core", "io/mobula/core/InvariantViolation", Kind.RUNTIME),
            new MobulaModule("mobula-sim", "io/mobula/sim/SimWorld", Kind.RUNTIME),
            new MobulaModule("mobula-wire", "io/mobula/code/Manifest", Kind.RUNTIME),
            new MobulaModule("mobula-store", "io/mobula/store/ObjectStore", Kind.RUNTIME),
            new MobulaModule("mobula-control-client", "io/mobula/control/client/ControlClient", Kind.RUNTIME),
            new MobulaModule("mobula-control", "io/mobula/control/ControlPlane", Kind.RUNTIME),
            new MobulaModule("mobula-session", "io/mobula/session/MobulaSession", Kind.RUNTIME),
            new MobulaModule("mobula-cli", "io/mobula/cli/Main", Kind.RUNTIME),
            new MobulaModule("mobula-runtime", "io/mobula/boot/RuntimeProvider", Kind.RUNTIME),
            new MobulaModule("mobula-cluster", "io/mobula/node/NodeDaemon", Kind.RUNTIME),
            new MobulaModule("mobula-runs", "io/mobula/run/Decider", Kind.LIBRARY),
            new MobulaModule("mobula-workflow", "io/mobula/workflow/Workflow", Kind.LIBRARY),
            new MobulaModule("mobula-workflow-files", "io/mobula/workflow/file/WorkflowFile", Kind.LIBRARY),
            new MobulaModule("mobula-workflow-ml", "io/mobula/workflow/file/ml/PythonStep", Kind.LIBRARY),
            new MobulaModule("mobula-triggers", "io/mobula/trigger/Trigger", Kind.LIBRARY),
            new MobulaModule("mobula-tune", "io/mobula/tune/Tuner", Kind.LIBRARY),
            new MobulaModule("mobula-train", "io/mobula/train/Trainer", Kind.LIBRARY),
            new MobulaModule("mobula-serve", "io/mobula/serve/Serve", Kind.LIBRARY),
            new MobulaModule("mobula-python", "io/mobula/python/Python", Kind.LIBRARY),
            new MobulaModule("mobula-json", "io/mobula/json/JsonBinder", Kind.LIBRARY),
            new MobulaModule("mobula-yaml", "io/mobula/yaml/YamlParser", Kind.LIBRARY));

    /** The markers of all modules but those of this kind. */
    public static List<String> markersExcept(Kind kind) {
        var markers = new ArrayList<String>();
        for (MobulaModule module : ALL) if (module.kind != kind) markers.add(module.marker);
        return markers;
    }

    /** @param jar a name without its version, such as {@code mobula-core} */
    public static boolean isJarOf(Kind kind, String jar) {
        for (MobulaModule module : ALL) if (module.kind == kind && module.jar.equals(jar)) return true;
        return false;
    }
}
