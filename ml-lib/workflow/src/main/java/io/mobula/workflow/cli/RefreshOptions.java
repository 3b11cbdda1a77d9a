package io.mobula.workflow.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.cli.Console;
import io.mobula.run.cli.DateArguments;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.Refreshes;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The options of a command that refreshes an asset. */
public record RefreshOptions(
        Optional<String> from,
        Optional<String> to,
        @Nullable List<String> keys,
        Optional<Integer> concurrency,
        Optional<String> input) {
    public Refresh refresh(String asset) {
        Refresh refresh = Refresh.of(asset);
        if (from.isPresent()) refresh = refresh.from(DateArguments.date("--from", from.get()));
        if (to.isPresent()) refresh = refresh.to(DateArguments.date("--to", to.get()));
        if (keys != null) refresh = refresh.partitions(keys.toArray(String[]::new));
        if (input.isPresent()) refresh = refresh.inputJson(input.get());
        return concurrency.map(refresh::concurrency).orElse(refresh);
    }

    /** Carries the refresh out, and returns the exit code. */
    static int run(Console console, Mobula mobula, Refresh refresh) {
        Refreshes refreshes = Refreshes.on(mobula);
        var reports = new RefreshReports(console);
        SequencedMap<Refreshes.Job, List<String>> jobs = refreshes.explain(refresh);

        String id = refreshes.start(refresh);
        console.terminal().recordChange("startRefresh", id);
        reports.reasons(jobs);
        if (!RunStorage.of(mobula).isEmbedded() && refreshes.status(id).jobs().total() > 0)
            console.warn(
                    "%1$s has started, and continues without this command. `mobula assets refreshes %1$s --cancel` stops it."
                            .formatted(id));
        return reports.await(refreshes, id);
    }
}
