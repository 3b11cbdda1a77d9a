package io.mobula.run.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.log.CommandExit;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.Value;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CommandExitsTest {
    private static final String EXIT = "sh ended with exit code 1.";
    private static final CommandExit SH = new CommandExit("sh", 1);
    private static final String FRAME = "\n\tat job driver-5//io.mobula.workflow.Command.call(Command.java:50)";

    private final CommandExits exits = new CommandExits();

    private Optional<String> attempt(String output, String exception) {
        assertEquals(Optional.empty(), exits.read(new RunEvent.Printed("a", output)));
        var thrown = new Failure.Thrown(List.of(), "java.io.IOException: " + exception + "\n", Value.NOTHING);
        if (exception.startsWith(EXIT)) thrown = thrown.with(SH);
        var failure = new Failure("a", Failure.Reason.THREW, "", thrown);
        return exits.read(new RunEvent.Failed("a", failure, OptionalLong.empty(), 0));
    }

    @Test
    void errorsAreLeftOutOnlyIfTheLogOfTheirAttemptHasThem() {
        String exception = EXIT + " …ne 6\nKeyError" + FRAME;
        assertEquals(Optional.of(EXIT), attempt("line 6\nKeyError\n", exception));
        assertEquals(Optional.of(EXIT + "\n…ne 6\nKeyError"), attempt("data\n", exception));
        assertEquals(Optional.of(EXIT), attempt("", EXIT + FRAME));
    }

    @Test
    void hintsAndTheFramesOfUsersStay() {
        String hint = "\nThe command runs in a new folder";
        String caller = "\n\tat acme.Load.run(Load.java:7)";
        assertEquals(
                Optional.of(EXIT + hint + caller), attempt("no file\n", EXIT + " no file" + hint + FRAME + caller));
    }

    @Test
    void otherFailuresAreNotShortened() {
        assertEquals(Optional.empty(), attempt("disk full\n", "disk full" + FRAME));
    }

    @Test
    void theMessageKeepsItsReleasedForm() {
        assertEquals(EXIT, SH.message(""));
        assertEquals(EXIT + " locked", SH.message("locked\n"));
    }

    @Test
    void onlyTheFieldTellsThatALineBeginsWithAnExit() {
        var failure = new Failure("a", Failure.Reason.THREW, "", Failure.Thrown.NONE.with(SH));
        assertEquals("locked", CommandExits.withoutExit("java.io.IOException: " + EXIT + " locked", failure));
        assertEquals(EXIT, CommandExits.withoutExit(EXIT, failure));
        assertEquals(EXIT + " locked", CommandExits.withoutExit(EXIT + " locked", Failure.cancelled("a")));
    }
}
