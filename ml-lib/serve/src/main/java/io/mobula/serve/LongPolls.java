package io.mobula.serve;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The open calls of clients that wait for an event at the controller: a new table, the end of a deploy, the end of a removal. A call is answered when the event happens, or after 5 seconds without news; then the client calls again.
 *
 * <p>All methods run in the controller's loop.
 */
final class LongPolls {
    private static final long LONGEST_SECONDS = 5;
    /** How many results of deploys are kept for clients that ask late. */
    private static final int OUTCOMES_KEPT = 256;

    private final ScheduledExecutorService loop;

    /** For each open call, the action that answers it without news. */
    private final Set<Runnable> open = new LinkedHashSet<>();

    private final List<CompletableFuture<Table>> tables = new ArrayList<>();
    private final Map<Long, List<CompletableFuture<DeployProgress>>> deploys = new LinkedHashMap<>();
    private final Map<String, List<CompletableFuture<Boolean>>> removals = new LinkedHashMap<>();
    private final Map<Long, DeployProgress> outcomes = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, DeployProgress> eldest) {
            return size() > OUTCOMES_KEPT;
        }
    };

    LongPolls(ScheduledExecutorService loop) {
        this.loop = loop;
    }

    CompletionStage<Table> table(long known, long present, Supplier<Table> table) {
        if (present > known) return CompletableFuture.completedStage(table.get());
        return waiting(tables, table);
    }

    void published(Table table) {
        for (CompletableFuture<Table> poll : List.copyOf(tables)) poll.complete(table);
    }

    CompletionStage<DeployProgress> settled(long version, boolean goesOn) {
        if (!goesOn)
            return CompletableFuture.completedStage(outcomes.getOrDefault(version, new DeployProgress.Unknown()));
        return waiting(deploys.computeIfAbsent(version, _ -> new ArrayList<>()), DeployProgress.Pending::new);
    }

    void settled(long version, DeployProgress outcome) {
        outcomes.put(version, outcome);
        List<CompletableFuture<DeployProgress>> polls = deploys.remove(version);
        if (polls != null) for (CompletableFuture<DeployProgress> poll : List.copyOf(polls)) poll.complete(outcome);
    }

    CompletionStage<Boolean> gone(String name, boolean already) {
        if (already) return CompletableFuture.completedStage(true);
        return waiting(removals.computeIfAbsent(name, _ -> new ArrayList<>()), () -> false);
    }

    void gone(String name) {
        List<CompletableFuture<Boolean>> polls = removals.remove(name);
        if (polls != null) for (CompletableFuture<Boolean> poll : List.copyOf(polls)) poll.complete(true);
    }

    /** Answers all open calls without news. The controller cannot move to another node while one is open. */
    void answerAll() {
        List.copyOf(open).forEach(Runnable::run);
    }

    private <T> CompletionStage<T> waiting(List<CompletableFuture<T>> among, Supplier<T> nothingNew) {
        var poll = new CompletableFuture<T>();
        among.add(poll);
        Runnable withoutNews = () -> poll.complete(nothingNew.get());
        open.add(withoutNews);
        Future<?> end = loop.schedule(withoutNews, LONGEST_SECONDS, TimeUnit.SECONDS);
        // Callers get a later stage, because a thread that runs one dependent of `poll` may also run this one.
        return poll.whenComplete((_, _) -> {
            end.cancel(false);
            open.remove(withoutNews);
            among.removeIf(CompletableFuture::isDone);
        });
    }
}
