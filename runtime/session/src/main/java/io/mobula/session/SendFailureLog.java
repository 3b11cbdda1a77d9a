package io.mobula.session;

import io.mobula.api.error.MobulaException;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.system.LazyLogger;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Logs the failures of actor calls that were made with {@code send}, whose refs the user does not have. */
final class SendFailureLog {
    private static final Logger LOG = LazyLogger.of(SendFailureLog.class);

    private SendFailureLog() {}

    /** @param subject names the call. It is asked only after a failure */
    static void watch(CellRef<?> call, Supplier<String> subject) {
        call.cell.onEnd(outcome -> {
            if (outcome instanceof Outcome.Failed(Failure failure) && !(failure instanceof Failure.JobEnded))
                ForkJoinPool.commonPool().execute(() -> tell(call, subject.get(), failure));
        });
    }

    private static void tell(CellRef<?> call, String subject, Failure failure) {
        MobulaException worded = call.session().exception(failure, call.cell);
        LOG.warn("{} failed: {}", subject, worded.getMessage(), worded);
    }
}
