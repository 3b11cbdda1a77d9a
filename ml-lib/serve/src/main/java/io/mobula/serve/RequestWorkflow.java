package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.api.error.ActorQueueFullException;
import io.mobula.run.RolloutNames;
import io.mobula.serve.core.RoutingKey;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.openai.OpenAiErrors;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.routing.Demands;
import io.mobula.serve.routing.PendingRequest;
import io.mobula.serve.routing.RequestCipher;
import io.mobula.serve.routing.SubmittedRequest;
import io.mobula.serve.util.RetriedCalls;
import io.mobula.serve.util.Waits;
import io.mobula.workflow.CodeTask;
import io.mobula.workflow.Steps;
import io.mobula.workflow.Workflow;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;

/**
 * The workflow of a submitted request (ADR 119). Its one step sends the request to a replica, through a router of the step's own process. So it needs no listener. The run has the request and the answer only as {@link RequestCipher} encrypts them.
 *
 * <p>Runs store these classes and the name of the step, so they must stay as they are.
 */
record RequestWorkflow() implements Workflow.Durable<SubmittedRequest, Answer> {
    private static final Duration QUEUE_PAUSE = Duration.ofSeconds(Answer.RETRY_AFTER_SECONDS);

    /** Fails the run with an answer, which the client can still fetch. */
    static final class RequestFailed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial") // it travels by Mobula's codec
        private final Answer answer;

        /** The run's viewers can read the message, so it has nothing of the answer's body. */
        RequestFailed(Answer answer) {
            this(
                    answer,
                    answer.header(Failures.ERROR_ID)
                            .map(id -> "error id " + id)
                            .orElse("its client can fetch the answer"));
        }

        RequestFailed(Answer answer, String reason) {
            super("The request got status " + answer.status() + ": " + reason);
            this.answer = encrypted(answer);
        }

        Answer answer() {
            return answer;
        }
    }

    private static Answer encrypted(Answer answer) {
        return RequestCipher.encrypting(Mobula.current()).apply(answer);
    }

    static Workflow<SubmittedRequest, Answer> of(String deployment) {
        return Workflow.durable(
                RolloutNames.workflow("request.", deployment), SubmittedRequest.class, new RequestWorkflow());
    }

    @Override
    public Answer run(Steps w, SubmittedRequest request) {
        CodeTask step = w.task("answer").cpus(0).retry(Retry.none());
        return (request.atMostOnce() ? step.atMostOnce() : step).run(new Call(request));
    }

    /** The body of the step. */
    record Call(SubmittedRequest request) implements Task<Answer> {
        @Override
        public Answer call() throws InterruptedException {
            ActorHandle<Controller> controller = Mobula.current()
                    .withNamespace(Serve.NAMESPACE)
                    .find(Controller.class, Controller.NAME)
                    .orElseThrow(this::removed);
            long startNanos = System.nanoTime();
            SubmittedRequest plain = RequestCipher.decrypting(Mobula.current()).apply(request);
            SubmittedRequest.Content content = plain.content();
            while (true) {
                Optional<Answer> answer = tryOnce(controller, content, plain.key(), startNanos);
                if (content.route().equals(RouteKey.OPENAI)) answer = answer.map(OpenAiErrors::converted);
                if (answer.isPresent() && answer.get().status() >= 500) throw new RequestFailed(answer.get());
                if (answer.isPresent()) return encrypted(answer.get());
                Thread.sleep(QUEUE_PAUSE);
            }
        }

        /** Returns empty if the queue is full, and time is left to try again. */
        private Optional<Answer> tryOnce(
                ActorHandle<Controller> controller,
                SubmittedRequest.Content content,
                Optional<String> key,
                long startNanos)
                throws InterruptedException {
            Router router = Router.shared(controller);
            if (deployment(router, content.route()).isEmpty()) catchUp(router, controller);
            var calls = new HttpCalls(deployment(router, content.route()).orElseThrow(this::removed));
            Duration left = request.timeout().minusNanos(System.nanoTime() - startNanos);
            if (!left.isPositive())
                return Optional.of(
                        calls.answer(null, calls.deployment().errors().timedOut(request.timeout())));
            var demands = new Demands(Optional.empty(), Optional.of(left), key.map(RoutingKey::of));
            PendingRequest sent = calls.sendSubmitted(content, demands).orElseThrow(this::removed);
            try {
                return Optional.of(calls.answer(sent.answer().get(), null));
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof ActorQueueFullException
                        && left.compareTo(QUEUE_PAUSE.multipliedBy(2)) > 0) return Optional.empty();
                return Optional.of(calls.answer(null, failed.getCause()));
            } catch (InterruptedException cancelled) {
                calls.deployment().cancel(sent, new CancellationException("its run was cancelled"));
                throw cancelled;
            }
        }

        private Optional<DeploymentClient> deployment(Router router, RouteKey route) {
            return router.deployment(request.deployment())
                    .filter(found -> found.facts().submittableRoute(route).isPresent());
        }

        /** The router of this process may be new, or behind that of the listener. */
        private static void catchUp(Router router, ActorHandle<Controller> controller) {
            Table newest = RetriedCalls.get(() -> controller.callAsync(c -> c.watch(0)));
            var _ = Waits.of(router.reached(newest.version()));
        }

        private RequestFailed removed() {
            String reason =
                    "Deployment " + request.deployment() + " or this route of it was removed before the request ran";
            return new RequestFailed(Answer.error(410, reason), reason);
        }
    }
}
