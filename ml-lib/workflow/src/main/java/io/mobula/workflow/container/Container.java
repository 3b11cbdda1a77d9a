package io.mobula.workflow.container;

import io.mobula.api.Gpus;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.host.OffNodeBody;
import io.mobula.run.host.ProcessGroup;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The container of one attempt of a command, or of a server. Confined to the thread that starts it. */
public final class Container {
    private static final int KILLED = 137;

    private final Engine engine;
    private final Image image;
    private final ImageOptions options;
    private final Path folder;
    private final Map<String, String> variables;
    private final List<String> gpus;
    private Map<String, Double> reserved = amountsOfStep();
    private OptionalInt port = OptionalInt.empty();

    Container(
            Engine engine,
            Image image,
            ImageOptions options,
            Path folder,
            Map<String, String> variables,
            List<String> gpus) {
        this.gpus = gpus;
        this.engine = engine;
        this.image = image;
        this.options = options;
        this.folder = folder;
        this.variables = variables;
    }

    /**
     * Finds or pulls the image, and records its digest with the step.
     *
     * @param folder the folder of the program, in the folder of its process group
     * @param variables all that the program gets beyond those of its image
     * @param occasion the containers with the same text share one pull of a tag
     */
    public static Container prepare(ImageOptions options, Path folder, Map<String, String> variables, String occasion)
            throws IOException, InterruptedException {
        if (OffNodeBody.findAmounts().isPresent())
            throw new IOException("The step was planned as a pod, but this node does not start pods. Set "
                    + Engines.SETTING + " to kubectl on all nodes, or on none");
        if (options.podTemplate().isPresent())
            throw new IOException("The step needs the pod template "
                    + options.podTemplate().get() + ", but this node does not start pods. Set " + Engines.SETTING
                    + " to kubectl, or leave out \"pod\"");
        variables.forEach(Container::checkVariable);
        Engine engine = Engines.ofNode();
        Image image = engine.obtain(options.name(), options.pull(), occasion);
        image.recordUse(options.pull());
        return announced(engine, options, image, folder, variables);
    }

    /** Finds or pulls exactly this image, whatever its tag stands for now. */
    public static Container prepare(
            PinnedImage pinned, Optional<Bytes> sharedMemory, Path folder, Map<String, String> variables)
            throws IOException, InterruptedException {
        variables.forEach(Container::checkVariable);
        Engine engine = Engines.ofNode();
        return announced(
                engine,
                ImageOptions.of(pinned.name()).withSharedMemory(sharedMemory),
                pinned.obtain(engine),
                folder,
                variables);
    }

    private static Container announced(
            Engine engine, ImageOptions options, Image image, Path folder, Map<String, String> variables) {
        System.err.println("Running in the image %s (sha256:%s) with %s"
                .formatted(options.name(), image.sha256(), engine.program().name()));
        return new Container(
                engine, image, options, folder, variables, Gpus.current().ids());
    }

    /** The resources that the step on this thread has asked for. */
    static Map<String, Double> amountsOfStep() {
        return OffNodeBody.findAmounts()
                .or(() -> ArtifactTracker.find().map(ArtifactTracker::resources))
                .orElse(Map.of());
    }

    /** Engines read other names as comments, or as patterns for the node's variables. */
    static void checkVariable(String name, String value) {
        ProcessVariables.checkPlain(name, value);
        if (!name.matches("[\\w.-]+"))
            throw new IllegalArgumentException("'" + PrintableText.of(name)
                    + "' cannot be the name of a variable in a container. Use letters, digits, '_', '.' and '-'");
    }

    /** Makes this the container of a server, whose port the node reaches on loopback, and whose resources are its limits. */
    public Container serving(int serverPort, Resources limits) {
        port = OptionalInt.of(serverPort);
        reserved = limits.amounts();
        return this;
    }

    /** Whether loopback within the container is not that of the node. */
    public boolean hasOwnNetwork() {
        return engine instanceof OciEngine;
    }

    /** Starts the builder's words in this container, which ends with the group. */
    public Process start(ProcessBuilder builder, ProcessGroup group) throws IOException, InterruptedException {
        engine.wrap(builder, this);
        return group.startEngine(builder, engine.removal(this));
    }

    /** An addition to the message about an exit code; may be empty. */
    public String hint(int exitCode) {
        String owner = port.isPresent() ? "deployment" : "step";
        if (exitCode == KILLED && memoryBytes() > 0 && Engines.setsLimits())
            return "\nThe container may have exceeded the " + owner + "'s memory of " + (memoryBytes() >> 20)
                    + " MiB. Raise it";
        if (exitCode != engine.codeOfOwnFailure()) return "";
        return "\nThis code usually means that " + engine.program().name() + " could not start the container."
                + (limitOptions().isEmpty()
                        ? ""
                        : " If it cannot set limits here, as is usual without root, set " + Engines.LIMITS + " to off");
    }

    /** Unique on the machine, like the folder of the process group. */
    String name() {
        return "mobula-" + folder.resolveSibling("").getFileName();
    }

    Image image() {
        return image;
    }

    ImageOptions options() {
        return options;
    }

    Path folder() {
        return folder;
    }

    Map<String, String> variables() {
        return variables;
    }

    /** The node's ids of the step's devices. */
    List<String> gpus() {
        return gpus;
    }

    OptionalInt port() {
        return port;
    }

    List<String> mountOptions() throws IOException {
        return new Mounts(folder, variables).options();
    }

    List<String> limitOptions() {
        if (!Engines.setsLimits()) return List.of();
        var limits = new ArrayList<String>();
        // A node may offer more CPUs than its machine has, which docker refuses as a limit.
        double cpus = Math.min(
                reserved.getOrDefault(Resources.CPU, 0.0), Runtime.getRuntime().availableProcessors());
        if (cpus > 0) limits.add("--cpus=" + BigDecimal.valueOf(cpus).toPlainString());
        if (memoryBytes() > 0) limits.addAll(List.of("--memory=" + memoryBytes(), "--memory-swap=" + memoryBytes()));
        return limits;
    }

    private long memoryBytes() {
        return reserved.getOrDefault(Resources.MEMORY, 0.0).longValue();
    }
}
