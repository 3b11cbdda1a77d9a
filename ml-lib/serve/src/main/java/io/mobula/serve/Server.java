package io.mobula.serve;

import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.PrintableText;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.routing.KeySource;
import io.mobula.serve.server.ServerPlan;
import io.mobula.workflow.container.Image;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a program that serves HTTP, such as uvicorn, vLLM or llama.cpp. With {@link Serve#server}, each replica starts it, and passes its requests on to it.
 *
 * {@snippet :
 * Server shop = Server.command("uvicorn", "shop:app", "--host", "$HOST", "--port", "$PORT").health("/health");
 * serve.server("shop", shop).file(Path.of("shop.py")).replicas(2).deploy();
 * }
 *
 * <p>Immutable: each method returns a new value.
 */
public final class Server {
    /** The object of a replica, which the calls of a {@link Handle} get. */
    public interface Running {
        /** The port of this replica's server, on the loopback interface of its node. */
        int port();
    }

    /** Such servers queue and batch requests themselves, and each open WebSocket counts as one. */
    static final int DEFAULT_MAX_ONGOING = 128;

    private static final Pattern PREFIX = Pattern.compile("/|(/[\\w~-][\\w.~-]*)+");
    private static final Pattern GAUGE = Pattern.compile("[A-Za-z_:][\\w:]*");
    private static final Pattern HEALTH = Pattern.compile("/\\p{Graph}*");

    private final List<String> words;
    private final Optional<String> image;
    private final Optional<String> health;
    private final Optional<String> prefix;
    private final List<String> gauges;
    private final boolean isOpenAi;
    private final List<String> modelNames;
    private final Optional<Bytes> sharedMemory;

    private Server(
            List<String> words,
            Optional<String> image,
            Optional<String> health,
            Optional<String> prefix,
            List<String> gauges,
            boolean isOpenAi,
            List<String> modelNames,
            Optional<Bytes> sharedMemory) {
        this.words = words;
        this.image = image;
        this.health = health;
        this.prefix = prefix;
        this.gauges = gauges;
        this.isOpenAi = isOpenAi;
        this.modelNames = modelNames;
        this.sharedMemory = sharedMemory;
    }

    /**
     * A program with its arguments, which no shell reads. It runs in a new folder with the deployment's {@linkplain Deployment#file files}, and must stay in the foreground.
     *
     * <p>It must listen at the address {@code $HOST} and the port {@code $PORT}. Mobula replaces both in the words, and also sets them as environment variables.
     */
    public static Server command(String... words) {
        if (words.length == 0 || words[0].isBlank())
            throw new IllegalArgumentException("The command of a server must begin with the name of a program");
        return new Server(
                List.of(words),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                List.of(),
                Optional.empty());
    }

    /** Runs the command in a container of this image, like {@link io.mobula.workflow.Command#image}. The image's entry point is not used. */
    public Server image(String name) {
        Image.checkName(name);
        return new Server(words, Optional.of(name), health, prefix, gauges, isOpenAi, modelNames, sharedMemory);
    }

    /**
     * Sets the path at which the server answers GET with a status from 200 to 299 while it works. A replica is ready after the first such answer, and is replaced after three failed checks in a row.
     *
     * <p>Default: {@code /health} with {@link #openAi}. Otherwise the server must answer {@code OPTIONS /} with any status but 503.
     */
    public Server health(String path) {
        if (!HEALTH.matcher(path).matches())
            throw new IllegalArgumentException("The health check \"" + PrintableText.of(path)
                    + "\" must be a path in ASCII without spaces, such as /health");
        return new Server(words, image, Optional.of(path), prefix, gauges, isOpenAi, modelNames, sharedMemory);
    }

    /** Passes on the requests below this path, and removes it from them: with {@code /shop}, the server gets {@code /shop/items} as {@code /items}. Default {@code /}; with {@link #openAi}, none. */
    public Server prefix(String path) {
        if (!PREFIX.matcher(path).matches())
            throw new IllegalArgumentException(
                    "The prefix \"" + PrintableText.of(path)
                            + "\" must be / or a path such as /shop, with letters, digits, '.', '_', '~' and '-', and without a slash at its end");
        return new Server(words, image, health, Optional.of(path), gauges, isOpenAi, modelNames, sharedMemory);
    }

    /**
     * Names the gauges whose sum is a replica's load for {@link Autoscaling#targetMetric}, such as {@code vllm:num_requests_waiting}. The server must answer {@code GET /metrics} in the text format of Prometheus.
     *
     * <p>Failure: a replica does not start if its server lacks one of the gauges.
     */
    public Server gauges(String... names) {
        for (String name : names)
            if (!GAUGE.matcher(name).matches())
                throw new IllegalArgumentException("The gauge \"" + PrintableText.of(name)
                        + "\" must be a name without labels, such as vllm:num_requests_waiting");
        return new Server(words, image, health, prefix, List.of(names), isOpenAi, modelNames, sharedMemory);
    }

    /** Passes on the requests of OpenAI's API under {@code /v1} whose {@code model} is the name of the deployment. Requests with the same beginning prefer the same replica. */
    public Server openAi() {
        return new Server(words, image, health, prefix, gauges, true, modelNames, sharedMemory);
    }

    /**
     * Adds names by which requests of {@linkplain #openAi OpenAI's API} reach this server, such as {@code Qwen/Qwen3-8B} or the name of an adapter.
     *
     * <p>Failure: {@code deploy} throws {@link ServeException} if another deployment has one of the names.
     */
    public Server modelNames(String... names) {
        if (Stream.of(names).anyMatch(String::isBlank))
            throw new IllegalArgumentException("The name of a model must not be blank");
        return new Server(words, image, health, prefix, gauges, isOpenAi, List.of(names), sharedMemory);
    }

    /** Sets the size of {@code /dev/shm} in the container of the {@link #image}. Default 8 GiB. Apptainer refuses this option. */
    public Server sharedMemory(Bytes size) {
        if (size.count() == 0) throw new IllegalArgumentException("The size of shared memory must be more than 0");
        return new Server(words, image, health, prefix, gauges, isOpenAi, modelNames, Optional.of(size));
    }

    List<RouteKey> routes() {
        var routes = new ArrayList<RouteKey>();
        if (isOpenAi) routes.add(RouteKey.OPENAI);
        if (prefix.isPresent() || !isOpenAi) routes.add(RouteKey.ofServer(prefix.orElse("/")));
        return routes;
    }

    /** Throws {@code IllegalArgumentException} for an option that would have no effect on a server. */
    void checkOptions(String deployment, Options options) {
        String start = "The replicas of " + deployment + " are servers, so it cannot have ";
        if (options.objectsOfKeys.isPresent())
            throw new IllegalArgumentException(start + "an object for each key. Use only the option key");
        if (options.key.filter(key -> key.part() == KeySource.Part.PATH).isPresent())
            throw new IllegalArgumentException(start + "a key in the path. Use a header, the query or a field");
        if (options.targetMetric.isPresent() && gauges.isEmpty())
            throw new IllegalArgumentException(start + "a target metric without gauges. Add the option gauges");
        if (options.targetMetric.isEmpty() && !gauges.isEmpty())
            throw new IllegalArgumentException(start + "gauges without a target metric. Add one to autoscale");
        if (!modelNames.isEmpty() && !isOpenAi)
            throw new IllegalArgumentException(start + "names of models without OpenAI's API. Add the option openai");
        if (options.health.maxMemoryBytes().isPresent() && image.isPresent())
            throw new IllegalArgumentException(start + "maxMemory with an image. Limit the container with resources");
        if (sharedMemory.isPresent() && image.isEmpty())
            throw new IllegalArgumentException(start + "a size of shared memory without an image. Leave it out");
    }

    /** See {@link Facts#modelNames}. */
    List<String> allModelNames(String deployment) {
        return isOpenAi
                ? Stream.concat(Stream.of(deployment), modelNames.stream()).toList()
                : List.of();
    }

    static ServeException withHint(ServeException notReady) {
        return new ServeException(
                ServeException.Code.DEPLOYMENT_NOT_READY,
                notReady.detail()
                        + " A server is ready when it listens on the port $PORT and passes its health check. The output"
                        + " of its replica says what is missing.",
                notReady.getCause());
    }

    ServerPlan plan(Options options) {
        return new ServerPlan(
                words,
                image,
                isOpenAi ? health.or(() -> Optional.of("/health")) : health,
                gauges,
                isOpenAi,
                options.each,
                options.deployTimeout,
                options.retries > 0,
                sharedMemory);
    }

    @Override
    public String toString() {
        return String.join(" ", words) + image.map(name -> " in " + name).orElse("");
    }
}
