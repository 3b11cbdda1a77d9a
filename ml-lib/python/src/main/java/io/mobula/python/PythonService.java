package io.mobula.python;

import io.mobula.python.project.ProjectSource;
import io.mobula.python.serve.PythonRoute;
import io.mobula.python.serve.PythonRoute.Style;
import io.mobula.python.serve.ReplicaPlan;
import io.mobula.serve.Deployment;
import io.mobula.serve.Handle;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Python class with its routes, made by {@link PythonProject#service}. Each replica runs one object of the class in a worker of its own.
 *
 * {@snippet :
 * code.service("digits:Model")
 *     .postBatched("/digit", "predict")
 *     .deploy(serve.deployment("digits", PythonModel.class).replicas(2));
 * }
 *
 * <p>Immutable: each method returns a new value. The manual describes the Python side in {@code docs/serve.md}.
 */
public final class PythonService {
    private final ProjectSource source;
    private final String target;
    private final Map<String, @Nullable Object> arguments;
    private final Optional<Path> model;
    private final List<PythonRoute> routes;

    PythonService(ProjectSource source, String target) {
        this(source, target, new LinkedHashMap<>(), Optional.empty(), List.of());
    }

    private PythonService(
            ProjectSource source,
            String target,
            Map<String, @Nullable Object> arguments,
            Optional<Path> model,
            List<PythonRoute> routes) {
        this.source = source;
        this.target = target;
        this.arguments = arguments;
        this.model = model;
        this.routes = routes;
    }

    /** Adds a keyword argument of the constructor. It travels as JSON. */
    public PythonService argument(String name, @Nullable Object value) {
        var all = new LinkedHashMap<String, @Nullable Object>(arguments);
        all.put(name, value);
        return new PythonService(source, target, all, model, routes);
    }

    /** Sends a folder or a file like {@link Deployment#file}, and gives the path of its copy to the constructor as the first argument. {@link Deployment#model} does the same for a registered model. */
    public PythonService model(Path folder) {
        return new PythonService(
                source, target, arguments, Optional.of(folder.toAbsolutePath().normalize()), routes);
    }

    /** Adds a {@link #route} for POST requests. The method gets the JSON of the body, unless its parameter is annotated as {@code bytes}, {@code mobula.Media} or {@code mobula.Form}. */
    public PythonService post(String path, String method) {
        return with(new PythonRoute("POST", path, Style.SINGLE, method));
    }

    /** Adds a route like {@link #post}, whose method takes a list of inputs and returns one result for each. */
    public PythonService postBatched(String path, String method) {
        return with(new PythonRoute("POST", path, Style.BATCH, method));
    }

    /** Adds a route like {@link #post}, whose method is a generator. It is closed when the client leaves. */
    public PythonService postStream(String path, String method) {
        return with(new PythonRoute("POST", path, Style.STREAM, method));
    }

    /** Adds a {@link #route} for GET requests. The parameters of the query are the method's keyword arguments. */
    public PythonService get(String path, String method) {
        return with(new PythonRoute("GET", path, Style.SINGLE, method));
    }

    /** Adds a route like {@link #get}, whose method is a generator. */
    public PythonService getStream(String path, String method) {
        return with(new PythonRoute("GET", path, Style.STREAM, method));
    }

    /**
     * Adds a route like {@link Deployment#route}. The method gets the parameters of the path by their names, and the request in a parameter that is annotated as {@code mobula.WebRequest}.
     *
     * @param methodAndPath such as {@code PUT /items/{id}}. A path alone takes all methods
     */
    public PythonService route(String methodAndPath, String method) {
        return with(new PythonRoute(PythonRoute.WHOLE, methodAndPath, Style.SINGLE, method));
    }

    /** Adds a route like {@link #route}, whose method is a generator. */
    public PythonService routeStream(String methodAndPath, String method) {
        return with(new PythonRoute(PythonRoute.WHOLE, methodAndPath, Style.STREAM, method));
    }

    private PythonService with(PythonRoute route) {
        return new PythonService(
                source,
                target,
                arguments,
                model,
                Stream.concat(routes.stream(), Stream.of(route)).toList());
    }

    /**
     * Adds the routes to the deployment and starts it, as {@link Deployment#deploy} does.
     *
     * <p>Failure: {@code ServeException} with a {@link PythonException} as its cause, if the class cannot be created or a method does not fit its route.
     */
    public Handle<PythonModel> deploy(Deployment<PythonModel> deployment) {
        Deployment<PythonModel> whole = model.map(deployment::file).orElse(deployment);
        for (PythonRoute route : routes) whole = route.addTo(whole);
        return ReplicaPlan.of(source, target, arguments, model, routes).deploy(whole);
    }
}
