package io.mobula.serve;

import io.mobula.serve.core.BatchGroup;
import io.mobula.serve.grpc.ModelMessages;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Request;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.ModelSignature;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Answers the calls of the Open Inference Protocol over gRPC, like {@link Inferences} for HTTP. */
record GrpcInferences(Router router) {
    private static final String SERVICE = "/inference.GRPCInferenceService/";
    private static final BatchGroup INFER = BatchGroup.single(new CallKind.GrpcInfer());

    static Answer message(byte[] bytes) {
        return new Answer(200, "application/grpc", List.of(), bytes);
    }

    void handle(Request call, Exchange exchange) {
        String method = call.path().startsWith(SERVICE) ? call.path().substring(SERVICE.length()) : "";
        try {
            switch (method) {
                case "ServerLive" -> exchange.answer(message(ModelMessages.truth(true)));
                case "ServerReady" ->
                    exchange.answer(message(ModelMessages.truth(router.view().isReady())));
                case "ServerMetadata" -> exchange.answer(message(ModelMessages.server()));
                case "RepositoryIndex" -> exchange.answer(message(ModelMessages.index(models())));
                case "ModelReady" -> {
                    boolean ready = find(ModelMessages.model(call.body()))
                            .filter(DeploymentClient::isReady)
                            .isPresent();
                    exchange.answer(message(ModelMessages.truth(ready)));
                }
                case "ModelMetadata" -> describe(call, exchange, ModelMessages::metadata);
                case "ModelConfig" -> describe(call, exchange, ModelMessages::config);
                case "ModelInfer" ->
                    admit(call, exchange)
                            .ifPresent(
                                    deployment -> HttpEndpoints.send(deployment, INFER, call.body(), call, exchange));
                default -> exchange.answer(Answer.error(501, "This server does not support " + call.path()));
            }
        } catch (BadRequest malformed) {
            exchange.answer(Answer.error(400, String.valueOf(malformed.getMessage())));
        }
    }

    private List<ModelMessages.Listed> models() {
        return router.view().deployments().values().stream()
                .flatMap(deployment -> deployment.facts().model().stream()
                        .map(model -> new ModelMessages.Listed(
                                deployment.facts().name(), model.version(), deployment.isReady())))
                .toList();
    }

    private void describe(Request call, Exchange exchange, BiFunction<String, ModelSignature, byte[]> description) {
        admit(call, exchange)
                .map(DeploymentClient::facts)
                .ifPresent(facts -> exchange.answer(facts.model()
                        .map(model -> message(description.apply(facts.name(), model)))
                        .orElseGet(() -> Answer.error(404, "Model \"" + facts.name() + "\" was just replaced"))));
    }

    private Optional<DeploymentClient> find(ModelMessages.Named wanted) {
        return router.deployment(wanted.name())
                .filter(deployment -> deployment
                        .facts()
                        .model()
                        .filter(model ->
                                wanted.version().isEmpty() || wanted.version().equals(model.version()))
                        .isPresent());
    }

    /** Returns the deployment that a call names. If there is none, or the call lacks its token, answers the call instead. */
    private Optional<DeploymentClient> admit(Request call, Exchange exchange) {
        ModelMessages.Named wanted = ModelMessages.model(call.body());
        Optional<DeploymentClient> found = find(wanted);
        Optional<Answer> refusal = found.isPresent()
                ? BearerToken.refusal(found.get().facts(), call)
                : Optional.of(Answer.error(
                        404,
                        "Model \"" + wanted.name() + "\""
                                + (wanted.version().isEmpty() ? "" : " in version " + wanted.version())
                                + " is unknown; RepositoryIndex lists all models"));
        refusal.ifPresent(exchange::answer);
        return found.filter(_ -> refusal.isEmpty());
    }
}
