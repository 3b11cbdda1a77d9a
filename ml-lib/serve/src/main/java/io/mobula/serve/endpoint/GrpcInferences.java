package io.mobula.serve.endpoint;

import io.mobula.serve.grpc.InferMessages;
import io.mobula.serve.grpc.ModelMessages;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Request;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.routing.Demands;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Answers the calls of the Open Inference Protocol over gRPC, like {@link Inferences} for HTTP. */
public record GrpcInferences(Supplier<Catalog> catalogs) {
    private static final String SERVICE_NAME = "inference.GRPCInferenceService";
    private static final String SERVICE = "/" + SERVICE_NAME + "/";
    private static final String HEALTH_CHECK = "/grpc.health.v1.Health/Check";
    private static final Pattern DEADLINE = Pattern.compile("[0-9]{1,9}[HMSmun]");

    public static Answer message(byte[] bytes) {
        return new Answer(200, ModelMessages.MEDIA_TYPE, List.of(), bytes);
    }

    public void handle(Request call, Exchange exchange) {
        String method = call.path().startsWith(SERVICE) ? call.path().substring(SERVICE.length()) : call.path();
        try {
            switch (method) {
                case "ServerLive" -> exchange.answer(message(ModelMessages.truth(true)));
                case "ServerReady" ->
                    exchange.answer(message(ModelMessages.truth(catalogs.get().isReady())));
                case "ServerMetadata" -> exchange.answer(message(ModelMessages.server()));
                case HEALTH_CHECK ->
                    exchange.answer(health(ModelMessages.model(call.body()).name()));
                case "RepositoryIndex" ->
                    exchange.answer(message(
                            ModelMessages.index(catalogs.get().models(ModelMessages.wantsOnlyReady(call.body())))));
                case "ModelReady" -> {
                    boolean ready = find(ModelMessages.model(call.body()))
                            .filter(NamedModel::isReady)
                            .isPresent();
                    exchange.answer(message(ModelMessages.truth(ready)));
                }
                case "ModelMetadata" ->
                    admit(call, exchange)
                            .ifPresent(model -> exchange.answer(message(
                                    ModelMessages.metadata(model.name(), model.signature(), model.versions()))));
                case "ModelConfig" ->
                    admit(call, exchange)
                            .ifPresent(model ->
                                    exchange.answer(message(ModelMessages.config(model.name(), model.signature()))));
                case "ModelInfer" -> admit(call, exchange).ifPresent(model -> infer(model, call, exchange));
                default -> exchange.answer(Answer.error(501, "This server does not support " + call.path()));
            }
        } catch (BadRequest malformed) {
            exchange.answer(Answer.error(400, String.valueOf(malformed.getMessage())));
        }
    }

    /** Answers for a deployment, or for the whole listener like {@code /-/healthz}. */
    private Answer health(String service) {
        if (service.isEmpty() || service.equals(SERVICE_NAME))
            return message(ModelMessages.health(
                    catalogs.get().deployments().values().stream().anyMatch(ServedDeployment::isReady)));
        return catalogs.get()
                .deployment(service)
                .map(deployment -> message(ModelMessages.health(deployment.isReady())))
                .orElseGet(() -> Answer.error(404, "No deployment has the name \"" + service + "\""));
    }

    private static void infer(NamedModel model, Request call, Exchange exchange) {
        var demands = new Demands(model.version(), InferMessages.timeout(call.body())).within(deadline(call));
        model.deployment().inferGrpc(demands, call, exchange);
    }

    /** Reads the header {@code grpc-timeout}: digits and a unit. */
    private static Optional<Duration> deadline(Request call) {
        return call.header("grpc-timeout").map(text -> {
            if (!DEADLINE.matcher(text).matches())
                throw new BadRequest("grpc-timeout is \"" + text + "\": it must be digits and a unit");
            ChronoUnit unit = switch (text.charAt(text.length() - 1)) {
                case 'H' -> ChronoUnit.HOURS;
                case 'M' -> ChronoUnit.MINUTES;
                case 'S' -> ChronoUnit.SECONDS;
                case 'm' -> ChronoUnit.MILLIS;
                case 'u' -> ChronoUnit.MICROS;
                default -> ChronoUnit.NANOS;
            };
            return Duration.of(Long.parseLong(text, 0, text.length() - 1, 10), unit);
        });
    }

    private Optional<NamedModel> find(ModelMessages.Named wanted) {
        return NamedModel.find(
                catalogs.get(), wanted.name(), Optional.of(wanted.version()).filter(version -> !version.isEmpty()));
    }

    /** Returns the model that a call names. If there is none, or the call lacks its token, answers the call instead. */
    private Optional<NamedModel> admit(Request call, Exchange exchange) {
        ModelMessages.Named wanted = ModelMessages.model(call.body());
        Optional<NamedModel> found = find(wanted);
        Optional<Answer> refusal = found.isPresent()
                ? found.get().deployment().refusal(call)
                : Optional.of(Answer.error(
                        404,
                        "Model \"" + wanted.name() + "\""
                                + (wanted.version().isEmpty() ? "" : " in version " + wanted.version())
                                + " is unknown; RepositoryIndex lists all models"));
        refusal.ifPresent(exchange::answer);
        return found.filter(_ -> refusal.isEmpty());
    }
}
