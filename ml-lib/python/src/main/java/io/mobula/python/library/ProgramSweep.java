package io.mobula.python.library;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import io.mobula.python.flow.FlowEntry;
import io.mobula.python.tune.PlainParameters;
import io.mobula.python.values.Fields;
import io.mobula.python.worker.FolderAddress;
import io.mobula.run.log.RunData;
import io.mobula.tune.Display;
import io.mobula.tune.EarlierCheckpoint;
import io.mobula.tune.Result;
import io.mobula.tune.Results;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.SweepException;
import io.mobula.tune.exec.SweepClient;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.setup.Parameter;
import io.mobula.tune.state.TrialFiles;
import io.mobula.workflow.library.NamedRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the saved sweep of {@code mobula.sweep}, and writes its results as the data of Python's {@code SweepResults}. */
record ProgramSweep(Mobula session, FlowEntry entry) {

    Map<String, Object> run(Fields given) {
        FlowEntry.Tuning tuning = entry.reader().tuning(entry);
        Display display = given.flag("isQuiet") ? Display.NONE : Display.LINES;
        var tuner = (given.flag("isDetached") ? tuning.tuner().detached() : tuning.tuner())
                .keepCheckpoints(Math.toIntExact(given.number("keptCheckpoints")))
                .display(display);
        var sweep = (SweepClient<Map<String, Object>, Map<String, Object>>)
                tuner.start(session, entry.name(), tuning.trainable().orElseThrow());
        String id = id();
        if (given.flag("isDetached") && display != Display.NONE && !sweep.isDone())
            System.out.println(entry.name() + ": goes on without this program. To stop it: mobula runs cancel " + id);
        var results = watch(sweep, display);

        var trials = new ArrayList<Map<String, Object>>();
        for (var result : results.all()) trials.add(trial(id, trials.size(), result, sweep.parameters(trials.size())));
        var files = new TrialFiles(new RunData(RunStorage.of(session), id));
        for (int number = 0; number < trials.size(); number++)
            trials.get(number).put("files", files.of(number));
        var space = new HashMap<String, Object>();
        tuning.space().forEach((name, domain) -> space.put(name, PlainParameters.of(domain)));
        var best = new HashMap<String, Double>();
        results.best(1).forEach(trial -> best.put(trial.id(), trial.value().orElseThrow()));
        return Map.of("id", id, "space", space, "trials", trials, "best", best);
    }

    /** Returns the id of the sweep, whose trials programs ask for. */
    String startWithoutFunction() {
        var _ = entry.reader()
                .tuning(entry)
                .tuner()
                .detached()
                .display(Display.NONE)
                .start(session, entry.name());
        return id();
    }

    private String id() {
        return NamedRun.shared(session, SweepProgress.KIND, entry.name())
                .find()
                .orElseThrow()
                .id();
    }

    private static <C, M> Results<C, M> watch(SweepClient<C, M> sweep, Display display) {
        try {
            return sweep.watch(display);
        } catch (SweepException failed) {
            // Its own message has only the first line of the trial's exception.
            failed.cause(PythonException.class).ifPresent(first -> System.err.println(first.getMessage()));
            throw failed;
        }
    }

    private static Map<String, Object> trial(
            String sweep, int number, Result<Map<String, Object>, ?> result, List<Parameter> suggested) {
        var domains = new LinkedHashMap<String, Object>();
        suggested.forEach(parameter -> domains.put(parameter.name(), PlainParameters.of(parameter.domain())));
        var fields = new HashMap<String, Object>();
        fields.put("id", result.id());
        fields.put("status", result.status().name());
        fields.put("config", PlainParameters.config(result.config()));
        fields.put("domains", domains);
        fields.put("reports", result.reports());
        fields.put("attempts", result.attempts());
        fields.put("nanos", result.computed().toNanos());
        fields.put("cause", result.cause());
        if (result.counts()) fields.put("value", result.value().orElseThrow());
        result.held().ifPresent(held -> {
            Object checkpoint = held;
            if (held instanceof EarlierCheckpoint earlier) {
                fields.put("earlier", earlier.report());
                checkpoint = earlier.value();
            }
            if (checkpoint instanceof SavedFolder folder) fields.put("folder", FolderAddress.of(sweep, number, folder));
            else fields.put("pickle", ((PythonValue) checkpoint).bytes());
        });
        return fields;
    }
}
