package io.mobula.controlapi.sweeps;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Reply;
import io.mobula.controlapi.runs.RunOperations;
import io.mobula.run.progress.Headline;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.record.RecordJournal;
import java.util.Map;
import java.util.Optional;

/** Lists sweeps and training runs with their main figures. It reads only the headers of their progress logs. */
public record HeadlineOperations(Backend backend, RunOperations runs) implements Operations {
    private record RunHeadline(Object run, Optional<Long> done, Optional<Long> size, Map<String, Object> metrics) {}

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "listSweeps", request -> list(request, "sweep"),
                "listTrainingRuns", request -> list(request, "training"));
    }

    private Reply list(ApiRequest request, String kind) {
        RecordJournal journal = backend.journal().monotonic();
        return Reply.json(runs.list(request, kind, (id, run) -> {
            Optional<Headline> figures = ProgressHeader.find(journal, id).map(ProgressHeader::headline);
            return new RunHeadline(
                    run,
                    figures.map(Headline::done),
                    figures.map(Headline::size),
                    figures.map(Headline::metrics).orElse(Map.of()));
        }));
    }
}
