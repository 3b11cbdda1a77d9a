package io.mobula.workflow.file.cli;

import io.mobula.api.spi.command.CommandOutcome;
import io.mobula.run.cli.Console;
import io.mobula.workflow.file.WorkflowFileException;
import io.mobula.yaml.Mistake;
import java.util.Collection;

/** Tells why files were refused: in lines for people, and in fields for a program that has started the command. */
final class Refusals {
    private Refusals() {}

    static void tell(Console console, RuntimeException refusal) {
        String.valueOf(refusal.getMessage()).lines().forEach(console::warn);
        report(refusal, console.terminal().outcome());
    }

    /** Prints each line once, because several files may include the same wrong one. */
    static void tellAll(Console console, Collection<RuntimeException> refusals) {
        refusals.stream()
                .flatMap(refusal -> String.valueOf(refusal.getMessage()).lines())
                .distinct()
                .forEach(console::warn);
        refusals.forEach(refusal -> report(refusal, console.terminal().outcome()));
    }

    private static void report(RuntimeException refusal, CommandOutcome outcome) {
        outcome.addCodeOf(refusal);
        if (refusal instanceof Mistake mistake) mistake.addTo(outcome);
        else if (refusal instanceof WorkflowFileException file
                && !file.problems().isEmpty())
            for (WorkflowFileException.Problem one : file.problems())
                outcome.addMistake(new CommandOutcome.Mistake(one.file(), one.line(), one.column(), one.message()));
        else outcome.addMessage(String.valueOf(refusal.getMessage()));
    }
}
