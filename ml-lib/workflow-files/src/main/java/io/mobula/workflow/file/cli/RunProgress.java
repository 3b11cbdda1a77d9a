package io.mobula.workflow.file.cli;

import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import io.mobula.run.view.CommandExits;
import io.mobula.run.view.RunHints;
import io.mobula.run.view.StepView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Turns the new events of a run into lines for a person who waits for it. */
final class RunProgress {
    private final RunHints run;
    private final List<String> lines = new ArrayList<>();

    /** When each step that is under way has begun. Conditions and the engine's own entries are left out. */
    private final Map<String, Long> beganMillis = new HashMap<>();

    private final CommandExits exits = new CommandExits();
    private long next;

    RunProgress(RunHints run) {
        this.run = run;
    }

    /** The lines for the events since the last call. */
    List<String> newLines() {
        lines.clear();
        next = run.client().store().events(run.id(), next, this::show);
        return List.copyOf(lines);
    }

    /** Skips the events so far. Returns only the state of each step that has not ended, such as its wait for a signal. */
    List<String> skipToNow() {
        var open = new LinkedHashMap<String, String>();
        next = run.client().store().events(run.id(), next, event -> {
            lines.clear();
            show(event);
            switch (event) {
                case RunEvent.Printed _ -> {}
                case RunEvent.Succeeded _ -> open.remove(event.path());
                case RunEvent.Failed failed when failed.retryAtMillis().isEmpty() -> open.remove(event.path());
                default -> lines.forEach(line -> open.put(event.path(), line));
            }
        });
        return List.copyOf(open.values());
    }

    private void show(RunEvent event) {
        Optional<String> exit = exits.read(event);
        switch (event) {
            case RunEvent.Began began -> began(began);
            case RunEvent.Printed printed -> printed.text().lines().forEach(line -> say(event, "| " + line));
            case RunEvent.Succeeded done
            when beganMillis.containsKey(done.path()) -> {
                long millis = done.atMillis() - beganMillis.remove(done.path());
                say(event, done.cached() ? "cached" : "succeeded after " + seconds(millis));
            }
            case RunEvent.Failed failed
            when failed.failure().reason() == Failure.Reason.CANCELLED -> {
                beganMillis.remove(failed.path());
                say(event, "cancelled");
            }
            case RunEvent.Failed failed -> {
                beganMillis.remove(failed.path());
                String again = failed.retryAtMillis().isPresent()
                        ? " (next attempt in " + seconds(failed.retryAtMillis().getAsLong() - failed.atMillis()) + ")"
                        : "";
                String why = exit.orElse(failed.failure().message());
                say(event, "failed: " + why.lines().findFirst().orElse("") + again);
            }
            default -> {}
        }
    }

    private void began(RunEvent.Began began) {
        if (StepPaths.isConditionOrPause(began.path())) return;
        String detail = began.step().detail();
        switch (began.step().kind()) {
            case TASK, UNDO -> begin(began, began.attempt() == 1 ? started(began) : "attempt " + began.attempt());
            case SLEEP ->
                begin(
                        began,
                        "sleeps until "
                                + Instant.ofEpochMilli(began.step().endMillis().orElseThrow()));
            case SIGNAL -> begin(began, "waits for " + run.runs("signal", detail, "JSON"));
            case POOL -> say(began, "asks for a slot of pool " + detail);
            case SKIPPED -> say(began, "skipped: " + detail);
            case VALUE, LIMIT -> {}
        }
    }

    private static String started(RunEvent.Began began) {
        return "started"
                + began.cacheMiss().map(why -> "; " + StepView.missNote(why)).orElse("");
    }

    private void begin(RunEvent.Began began, String text) {
        beganMillis.put(began.path(), began.atMillis());
        say(began, text);
    }

    private void say(RunEvent event, String text) {
        lines.add(event.path().isEmpty() ? text : event.path() + " " + text);
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }
}
