package io.mobula.serve.replica;

import io.mobula.api.error.TaskCancelledException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.spi.ErrorTrace;
import io.mobula.api.spi.LostProcess;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.Stacks;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.util.RunningActor;
import io.mobula.serve.util.Sneaky;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;

/** Turns exceptions of user code into HTTP answers. The client gets only an error id, because a message may contain a password or another client's data. The log gets the exception with the same id. */
public final class Failures {
    /** The header of an answer that has an error id. */
    public static final String ERROR_ID = "X-Error-Id";

    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    public static Answer answered(String route, Callable<Answer> work) {
        try {
            return work.call();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            rethrowIfLost(e);
            return of(route, e);
        }
    }

    /** Lets the death of a child process leave the replica's call. The replica then counts as lost, and its requests go to others. {@link NoTurn} leaves the call, too. */
    public static void rethrowIfLost(Throwable e) {
        if (e instanceof NoTurn || LostProcess.in(e).isPresent()) throw Sneaky.rethrown(e);
    }

    /** @param route its name in the log */
    public static Answer of(String route, Throwable e) {
        if (e instanceof BadRequest refused) return Answer.error(400, masked(String.valueOf(refused.getMessage())));
        if (e instanceof WrongMediaType refused) return Answer.error(415, String.valueOf(refused.getMessage()));
        if (e instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            return Answer.error(503, route + " was interrupted"); // the replica ends, or the request was cancelled
        }
        boolean endedWait = e instanceof TaskCancelledException || e instanceof WaitInterruptedException;
        if (endedWait && RunningActor.cancellation().getAsBoolean())
            return Answer.error(503, route + " was interrupted");
        return logged(500, "The request failed", route, e);
    }

    /**
     * Logs an exception under a new error id, and returns an answer with that id.
     *
     * @param summary a fixed text for the client
     */
    public static Answer logged(int status, String summary, String route, Throwable e) {
        String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        Throwable shown = Stacks.trim(PrintableError.of(e));
        if (shown instanceof ErrorTrace.Foreign)
            shown.setStackTrace(new StackTraceElement[0]); // it has its own traceback
        log(route, id, shown);
        return Answer.error(status, summary + " (error id " + id + logHint() + ")")
                .with(ERROR_ID, id);
    }

    /** The answer to a client whose request made the user's code fail. */
    public static Answer of(RouteKey route, RouteInput type, RouteRequest request, Throwable thrown) {
        rethrowIfLost(thrown);
        return thrown instanceof NullPointerException e
                ? type.missing(e, request)
                        .map(refused -> Answer.error(400, String.valueOf(refused.getMessage())))
                        .orElseGet(() -> of(route.name(), e))
                : of(route.name(), thrown);
    }

    /** Names the replica by its actor's id, a hash. Its name would tell any client the deployment and how many replicas have started. */
    private static String logHint() {
        return RunningActor.id()
                .map(actor -> "; on a cluster, see `mobula logs " + actor + "`")
                .orElse("");
    }

    private static String masked(String message) {
        return SecretMask.ofProcess().apply(message);
    }

    /** Logs the exception, or prints it to the error output if the program has no logging library. The node stores the output of replicas. */
    private static void log(String route, String id, Throwable e) {
        if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
            var stack = new StringWriter();
            e.printStackTrace(new PrintWriter(stack));
            System.err.print(route + " failed; error id " + id + System.lineSeparator() + stack);
        } else {
            LOG.error("{} failed; error id {}", route, id, e);
        }
    }
}
