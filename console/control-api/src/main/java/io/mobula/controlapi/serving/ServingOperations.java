package io.mobula.controlapi.serving;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Mobula;
import io.mobula.api.error.ActorException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Reply;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeException;
import io.mobula.serve.ServeStatus;
import io.mobula.serve.ServeStatus.DeploymentStatus;
import io.mobula.serve.monitor.DeploymentDetails;
import io.mobula.serve.monitor.ServeMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Answers the operations on deployments. */
public record ServingOperations(Backend backend) implements Operations {
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(5);

    private record RouteRequest(
            String path, String body, @Nullable String token) {}

    private record RouteAnswer(
            int status, String contentType, String body, long sizeBytes, boolean truncated, double durationMillis) {}

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "getServing",
                unavailableIfSilent(this::all),
                "getDeployment",
                unavailableIfSilent(this::one),
                "removeDeployment",
                unavailableIfSilent(request -> change(request, Serve::remove)),
                "promoteDeployment",
                unavailableIfSilent(this::promote),
                "rollBackDeployment",
                unavailableIfSilent(request -> change(request, Serve::rollback)),
                "callDeployment",
                unavailableIfSilent(this::call),
                "tryRoute",
                unavailableIfSilent(this::tryRoute));
    }

    private static Handler unavailableIfSilent(Handler handler) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (ActorException | TaskTimedOutException silent) {
                throw ApiException.unavailable("The controller or the listener of serving does not answer: "
                        + silent.detail() + " Try again in a few seconds.");
            }
        };
    }

    private Reply all(ApiRequest request) {
        return Reply.json(new ServingViews.Serving(
                listeners(),
                deployments().stream().map(ServingViews::deployment).toList()));
    }

    private Reply one(ApiRequest request) {
        String name = request.path("name");
        Duration shown = Duration.ofMinutes(request.integer("minutes"));
        return Reply.json(
                ServingViews.details(status(name), details(name), monitor().labels(name), listeners(), shown));
    }

    private Reply promote(ApiRequest request) {
        int percent = Integer.parseInt(request.query("percent").orElseThrow());
        return change(request, (serve, name) -> serve.promote(name, percent));
    }

    private Reply change(ApiRequest request, BiConsumer<Serve, String> change) {
        String name = status(request.path("name")).name();
        try (Serve serve = Serve.on(backend.session())) {
            change.accept(serve, name);
        } catch (ServeException refused) {
            throw ApiException.conflict(String.valueOf(refused.getMessage()));
        }
        return Reply.noContent();
    }

    private Reply call(ApiRequest request) throws IOException, InterruptedException {
        return HandleCalls.answer(
                backend.session(), status(request.path("name")).name(), request);
    }

    private Reply tryRoute(ApiRequest request) {
        String name = request.path("name");
        RouteRequest route = request.body(RouteRequest.class);
        List<String> paths = details(name).routes();
        if (!paths.contains(route.path))
            throw ApiException.notFound("Deployment " + name + " has no such route. Its routes: " + paths + ".");
        String token = Optional.ofNullable(route.token).orElse("");
        ServeMonitor.TestAnswer test = monitor()
                .test(new ServeMonitor.TestRequest(name, route.path, route.body, token))
                .orElseThrow(
                        () -> ApiException.conflict("The cluster has no listener. Open one with Serve.http(port)."));
        byte[] body = test.answer().body();
        return Reply.json(new RouteAnswer(
                test.answer().status(),
                test.answer().contentType(),
                new String(body, UTF_8),
                test.sizeBytes(),
                body.length < test.sizeBytes(),
                ServingViews.millis(test.durationNanos())));
    }

    private List<DeploymentStatus> deployments() {
        Mobula session = backend.session().withDeadline(STATUS_LIMIT);
        return Serve.status(session).map(ServeStatus::deployments).orElse(List.of());
    }

    private DeploymentStatus status(String name) {
        return deployments().stream()
                .filter(deployment -> deployment.name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(name));
    }

    private DeploymentDetails details(String name) {
        return monitor().details(name).orElseThrow(() -> unknown(name));
    }

    private List<String> listeners() {
        return monitor().listeners().stream().map(ServeMonitor.Address::uri).toList();
    }

    private ServeMonitor monitor() {
        return new ServeMonitor(backend.session().withNamespace(Serve.NAMESPACE));
    }

    private static ApiException unknown(String name) {
        return ApiException.notFound("There is no deployment '" + name + "'. `mobula serve status` lists them.");
    }
}
