package io.mobula.workflow.container;

import io.mobula.api.spi.ThisProgram;
import io.mobula.api.spi.system.SearchPath;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Chooses the engine of this node by the setting {@value #SETTING}. */
final class Engines {
    static final String SETTING = "executor.container-engine";
    static final String LIMITS = "executor.container-limits";
    static final String PROPERTY = "mobula." + SETTING;

    private static final String AUTO = "auto";
    private static final List<String> NAMES = List.of("podman", "docker", "apptainer");

    /** The engine for each value of the setting. A search that has failed is repeated. */
    private static final Map<String, Engine> CHOSEN = new ConcurrentHashMap<>();

    static {
        ThisProgram.resetAtEachEnd(CHOSEN::clear);
    }

    private Engines() {}

    static String setting() {
        return read(SETTING, AUTO);
    }

    /** Whether the CPUs and the memory that a container has reserved are also its limits. */
    static boolean setsLimits() {
        String value = read(LIMITS, "on");
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "on", "true", "yes" -> true;
            case "off", "false", "no" -> false;
            default -> throw new IllegalArgumentException(LIMITS + " must be on or off, but is '" + value + "'");
        };
    }

    /** A node copies its setting to a system property. An embedded program has only that property, or a variable. */
    private static String read(String setting, String byDefault) {
        String property = "mobula." + setting;
        String variable = property.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
        return System.getProperty(property, Objects.requireNonNullElse(System.getenv(variable), byDefault));
    }

    /** Never for {@value #AUTO}: the kubectl of a laptop may lead to any cluster. */
    static boolean isKubectl(String setting) {
        return new File(setting).getName().equals("kubectl");
    }

    /** The engine for containers on this machine. */
    static Engine ofNode() throws IOException, InterruptedException {
        String setting = setting();
        if (isKubectl(setting))
            throw new IOException("This node runs images as pods, which only commands can be. Use a node whose "
                    + SETTING + " is podman, docker or apptainer");
        Engine known = CHOSEN.get(setting);
        if (known != null) return known;
        Engine engine = choose(setting, searchPath());
        CHOSEN.put(setting, engine);
        return engine;
    }

    static EngineProgram program(String name) throws IOException {
        return program(name, searchPath());
    }

    private static EngineProgram program(String name, String searchPath) throws IOException {
        return new EngineProgram(
                SearchPath.find(name, searchPath).orElseThrow(() -> new IOException(name + " is not installed")));
    }

    private static String searchPath() {
        return Objects.requireNonNullElse(System.getenv("PATH"), "/usr/bin:/bin");
    }

    /** @param searchPath folders, as in the variable {@code PATH} */
    static Engine choose(String setting, String searchPath) throws IOException, InterruptedException {
        var reasons = new ArrayList<String>();
        for (String candidate : setting.equals(AUTO) ? NAMES : List.of(setting)) {
            try {
                return open(candidate, searchPath);
            } catch (IOException unusable) {
                reasons.add(unusable.getMessage());
            }
        }
        throw new IOException("This node cannot run an image: " + String.join("; ", reasons) + ". Install podman,"
                + " docker or apptainer, and name it in the setting " + SETTING + " (now " + setting + ")");
    }

    private static Engine open(String candidate, String searchPath) throws IOException, InterruptedException {
        if (!NAMES.contains(new File(candidate).getName()))
            throw new IOException(candidate + " is none of " + String.join(", ", NAMES));
        EngineProgram program = program(candidate, searchPath);
        return switch (program.name()) {
            case "podman" -> OciEngine.podman(program);
            case "docker" -> OciEngine.docker(program);
            default -> new Apptainer(program);
        };
    }
}
