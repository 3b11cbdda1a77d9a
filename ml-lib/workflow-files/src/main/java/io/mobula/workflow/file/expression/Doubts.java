package io.mobula.workflow.file.expression;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.SecretMask;
import io.mobula.run.log.RunWarnings;
import io.mobula.workflow.StepContext;
import org.slf4j.LoggerFactory;

/** Warns of expressions whose value is probably not the intended one. */
final class Doubts {
    private Doubts() {}

    /** Writes to the step's log. Values between steps have none, and use the log of the run. */
    static void warn(String doubt) {
        String line = PrintableText.of(SecretMask.ofProcess().apply(doubt));
        if (StepContext.find().isPresent()) System.err.println("Warning: " + line);
        else RunWarnings.warn(LoggerFactory.getLogger(Doubts.class), "In a workflow file, " + line);
    }
}
