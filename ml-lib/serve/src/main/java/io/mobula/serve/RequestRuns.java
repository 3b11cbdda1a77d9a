package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.run.RunClient;
import io.mobula.serve.endpoint.ServedDeployment;
import io.mobula.serve.endpoint.SubmittedRequests;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Prefer;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Json;
import io.mobula.serve.routing.BearerToken;
import io.mobula.serve.routing.Demands;
import io.mobula.serve.routing.RequestCipher;
import io.mobula.serve.routing.SubmittedRequest;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each submitted request as a run of {@link RequestWorkflow}. The run's key is the hash of the id in its {@code Location}. So every listener finds the run, but a reader of runs cannot fetch the answer. The id is random, because the numbers of runs are easy to guess.
 *
 * <p>Thread safety: any thread. Each request gets a thread of its own, because the journal blocks.
 */
final class RequestRuns implements SubmittedRequests, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestRuns.class);
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private final Mobula mobula;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(SubmitLimit.exempt(
            Thread.ofVirtual().name("mobula-serve-submitted-", 0).factory()));

    /** For each deployment, the number of runs that this listener has started and that have not ended. */
    private final Map<String, AtomicInteger> open = new ConcurrentHashMap<>();

    RequestRuns(Mobula mobula) {
        this.mobula = mobula;
    }

    @Override
    public boolean submit(
            ServedDeployment deployment, RouteKey route, Demands demands, Request request, Exchange exchange) {
        if (!request.headers().contains(Prefer.HEADER) || !Prefer.of(request).respondAsync()) return false;
        try {
            Optional<SubmittedRequest> submitted = deployment.submitted(route, demands, request, exchange);
            if (submitted.isEmpty()) return false;
            var _ = answerLater(exchange, () -> start(deployment, submitted.get(), patience(deployment, request)));
        } catch (BadRequest refused) {
            exchange.answer(Answer.error(400, String.valueOf(refused.getMessage())));
        }
        return true;
    }

    private Answer start(ServedDeployment deployment, SubmittedRequest submitted, Duration patience) {
        AtomicInteger count = open.computeIfAbsent(deployment.name(), _ -> new AtomicInteger());
        String id = UUID.randomUUID().toString().replace("-", "");
        Run<Answer> run;
        try {
            if (count.incrementAndGet() > deployment.maxQueued()) {
                count.decrementAndGet();
                return Answer.unavailable(deployment.maxQueued() + " submitted requests of deployment "
                        + deployment.name() + " have no answer yet. Try again later, raise maxQueued, or add replicas");
            }
            SubmittedRequest stored = RequestCipher.encrypting(mobula).apply(submitted);
            run = Workflows.on(mobula).startOnce(BearerToken.hash(id), RequestWorkflow.of(deployment.name()), stored);
        } catch (RuntimeException notStored) {
            count.decrementAndGet();
            throw notStored;
        }
        threads.execute(() -> countUntilEnd(run, count));
        if (patience.isZero()) return accepted(deployment, id, run);
        try {
            return outcome(deployment, id, run, patience);
        } catch (RuntimeException unknown) {
            return accepted(deployment, id, run); // an error would make the client submit it again
        }
    }

    private static void countUntilEnd(Run<Answer> run, AtomicInteger count) {
        try {
            run.result();
        } catch (RuntimeException ended) {
            LOG.debug("Run {} no longer counts as open: {}", run.id(), ended.toString());
        } finally {
            count.decrementAndGet();
        }
    }

    @Override
    public void fetch(ServedDeployment deployment, String id, Request request, Exchange exchange) {
        Duration patience = patience(deployment, request);
        Future<?> work = answerLater(
                exchange,
                () -> find(deployment, id)
                        .map(run -> outcome(deployment, id, run, patience))
                        .orElseGet(() -> unknown(deployment)));
        if (patience.isPositive()) exchange.onGone(() -> work.cancel(true));
    }

    @Override
    public void delete(ServedDeployment deployment, String id, Exchange exchange) {
        var _ = answerLater(
                exchange,
                () -> find(deployment, id)
                        .map(run -> cancelOrDelete(deployment, run))
                        .orElseGet(() -> unknown(deployment)));
    }

    private static Answer cancelOrDelete(ServedDeployment deployment, Run<Answer> run) {
        try {
            if (run.status().state().hasEnded()) run.delete();
            else run.cancel();
        } catch (WorkflowException refused) {
            if (refused.code() == WorkflowException.Code.RUN_UNKNOWN) return unknown(deployment);
            if (refused.code() != WorkflowException.Code.RUN_IN_OTHER_STATE) throw refused;
            if (run.status().state().hasEnded()) run.delete();
        }
        return Answer.empty(204);
    }

    /** A listener that closes waits for a request no longer than the deployment's timeout. */
    private static Duration patience(ServedDeployment deployment, Request request) {
        Duration wanted = Prefer.of(request).patience();
        return wanted.compareTo(deployment.timeout()) < 0 ? wanted : deployment.timeout();
    }

    private Optional<Run<Answer>> find(ServedDeployment deployment, String id) {
        if (!ID.matcher(id).matches()) return Optional.empty();
        Workflows workflows = Workflows.on(mobula);
        Workflow<SubmittedRequest, Answer> workflow = RequestWorkflow.of(deployment.name());
        return RunClient.of(mobula)
                .findKey(workflow.name(), BearerToken.hash(id))
                .flatMap(run -> workflows.find(workflow, run));
    }

    private Answer outcome(ServedDeployment deployment, String id, Run<Answer> run, Duration patience) {
        RequestCipher cipher = RequestCipher.decrypting(mobula);
        try {
            return cipher.apply(run.result(patience));
        } catch (WorkflowException none) {
            if (none.getCause() instanceof RequestWorkflow.RequestFailed failed) return cipher.apply(failed.answer());
            return switch (none.code()) {
                case RUN_NOT_ENDED -> accepted(deployment, id, run);
                case RUN_UNKNOWN -> unknown(deployment);
                case RUN_CANCELLED -> Answer.error(410, "The request was cancelled");
                default -> Answer.error(500, "The request has no answer. `mobula runs show " + run.id() + "` says why");
            };
        }
    }

    private static Answer accepted(ServedDeployment deployment, String id, Run<Answer> run) {
        String location = SubmittedRequest.pathOf(deployment.name()) + id;
        return Answer.json(202, Json.write(new TreeMap<>(Map.of("location", location, "run", run.id()))))
                .with("Location", location)
                .with("Preference-Applied", "respond-async")
                .with("Cache-Control", "no-store")
                .retryAfter(Answer.RETRY_AFTER_SECONDS);
    }

    private static Answer unknown(ServedDeployment deployment) {
        return Answer.error(
                404,
                "Deployment " + deployment.name()
                        + " has no submitted request with this id. Its run may have been deleted");
    }

    private Future<?> answerLater(Exchange exchange, Supplier<Answer> work) {
        return threads.submit(() -> {
            try {
                exchange.answer(work.get());
            } catch (RuntimeException | Error failure) {
                if (!Thread.currentThread().isInterrupted())
                    LOG.warn("The run of a submitted request could not be stored or read", failure);
                exchange.answer(Answer.unavailable("The cluster cannot store or read submitted requests now"));
            }
        });
    }

    /** The runs continue. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
