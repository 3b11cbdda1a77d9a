package io.mobula.run.log;

import java.util.Optional;

/**
 * The state of one step: the sum of its events.
 *
 * @param began the beginning of the latest attempt
 * @param last the latest event that changed the state: a beginning, {@code Running}, {@code Succeeded} or {@code Failed}
 * @param firstMillis when the first attempt began
 * @param losses the number of attempts that were lost with their process; they do not count as retries
 * @param node the node of the latest attempt; empty if it was not recorded
 */
public record StepHistory(RunEvent.Began began, RunEvent last, long firstMillis, Losses losses, String node) {
    /**
     * The number of attempts that were lost with their process.
     *
     * @param running those among them whose body was known to run, and that no drain explains
     */
    public record Losses(int all, int running) {
        static final Losses NONE = new Losses(0, 0);

        public Losses with(Failure loss, boolean ran) {
            return new Losses(all + 1, running + (ran && !loss.isOfDrain() ? 1 : 0));
        }
    }

    public static StepHistory of(RunEvent.Began began) {
        return new StepHistory(began, began, began.atMillis(), Losses.NONE, "");
    }

    public StepHistory after(RunEvent event) {
        return switch (event) {
            case RunEvent.Began next ->
                next.attempt() == 1 ? of(next) : new StepHistory(next, next, firstMillis, losses, "");
            case RunEvent.Running running ->
                isOpen() ? new StepHistory(began, event, firstMillis, losses, running.node()) : this;
            case RunEvent.Succeeded _ -> new StepHistory(began, event, firstMillis, losses, node);
            case RunEvent.Failed failed -> {
                boolean lost = failed.failure().reason() == Failure.Reason.LOST;
                boolean ran = !node.isEmpty() || failed.failure().isOfLostChild();
                Losses next = lost ? losses.with(failed.failure(), ran) : losses;
                yield new StepHistory(began, event, firstMillis, next, node);
            }
            case RunEvent.Printed _,
                    RunEvent.SignalTaken _,
                    RunEvent.Rounds _,
                    RunEvent.Kept _,
                    RunEvent.Used _,
                    RunEvent.Items _,
                    RunEvent.Usage _,
                    RunEvent.AttemptLimit _ -> this;
        };
    }

    public String path() {
        return began.path();
    }

    public StepKind kind() {
        return began.step().kind();
    }

    /** Whether the latest attempt has not ended. */
    public boolean isOpen() {
        return last instanceof RunEvent.Began || last instanceof RunEvent.Running;
    }

    public boolean hasSucceeded() {
        return last instanceof RunEvent.Succeeded;
    }

    /** The failure of a step that has no further attempt. */
    public Optional<Failure> failure() {
        return last instanceof RunEvent.Failed failed && failed.retryAtMillis().isEmpty()
                ? Optional.of(failed.failure())
                : Optional.empty();
    }

    public boolean hasEnded() {
        return hasSucceeded() || failure().isPresent();
    }
}
