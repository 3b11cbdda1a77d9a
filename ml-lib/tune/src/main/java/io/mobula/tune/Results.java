package io.mobula.tune;

import io.mobula.tune.export.HtmlReport;
import io.mobula.tune.export.MlflowExport;
import io.mobula.tune.export.PlainResults;
import io.mobula.tune.export.ResultFiles;
import io.mobula.tune.export.SweepExport;
import io.mobula.tune.export.TensorBoardFiles;
import io.mobula.tune.progress.Importance;
import io.mobula.tune.progress.TrialRow;
import io.mobula.tune.rank.TrialRanking;
import io.mobula.tune.view.ResultTable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The results of a sweep: one {@link Result} for each trial.
 *
 * <p>Thread safety: immutable.
 *
 * @param <C> the configuration record
 * @param <M> the metrics record
 */
public final class Results<C, M> {
    private final String sweep;
    private final Scoring<M> scoring;
    private final List<Result<C, M>> all;

    Results(String sweep, TrialRanking<M> ranking, List<Result<C, M>> all) {
        this.sweep = sweep;
        this.scoring = Scoring.of(ranking);
        this.all = List.copyOf(all);
    }

    /**
     * Returns the trial with the best value in its last report. A stopped trial comes after all that have completed. So does a cancelled one, if another trial has run further and was at least as good at the same iteration. Among such trials, the furthest is best.
     *
     * <p>Trials that failed or never reported are ignored. If several are equally good, this is the one with the lowest number. With {@link Tuner#repeats}, it is the best trial of the configuration with the best mean, and its {@link Result#value() value} is that mean.
     *
     * <p>Failure: {@link SweepException} if there is no such trial.
     */
    public Result<C, M> best() {
        return scoring.ranking()
                .best(all)
                .orElseThrow(() -> new SweepException(
                        SweepException.Code.SWEEP_EMPTY,
                        sweep,
                        "has no best trial: each of its " + all.size()
                                + " trials has failed or has not reported. See the status and cause of each trial in"
                                + " all()",
                        null));
    }

    /** Returns up to this many of the best trials, in the order of {@link #best()}. With {@link Tuner#repeats}, it has one trial of each configuration, with their mean as its value. */
    public List<Result<C, M>> best(int count) {
        if (count < 0) throw new IllegalArgumentException("count is " + count + ": it must be 0 or more");
        return scoring.ranking().leaders(all).stream().limit(count).toList();
    }

    /** Returns the trials for which no other is better in one objective and as good in all, ordered by the first objective. Trials that {@link #best()} puts back for their few iterations do not compete with the others. With {@link Tuner#repeats}, the means are compared, and each configuration has one trial in the list, with the mean as its value. */
    public List<Result<C, M>> paretoFront() {
        return scoring.ranking().paretoFront(all);
    }

    /** Returns the mean of each configuration that has a successful trial, the best first. Those in which some {@linkplain Tuner#repeats repeats} have failed or not reported come last. */
    public List<Mean<C, M>> means() {
        return scoring.ranking().rankedGroups(all).stream()
                .map(group -> group.stream()
                        .filter(Result::counts)
                        .sorted(Comparator.comparing(Result::id))
                        .toList())
                .filter(trials -> !trials.isEmpty())
                .map(Mean::of)
                .toList();
    }

    /**
     * Estimates for each parameter the share of the differences between trials that it explains by itself, from 0 to 1. The highest comes first. Empty with fewer than 10 ended trials. The {@linkplain Tuner#repeats repeats} of a configuration count as one trial, with their mean.
     *
     * <p>The estimate describes the trials that were run. An adaptive search soon keeps the most important parameters near their best values, which lowers their shares. It also moves parameters together, so the shares can add up to more than 1.
     */
    public SequencedMap<String, Double> importance() {
        SequencedMap<String, Double> shares = new LinkedHashMap<>();
        List<TrialRow> rows = PlainResults.rows(all);
        Importance.of(Importance.usable(rows, scoring.repeats()))
                .forEach(found -> shares.put(found.parameter(), found.share()));
        return Collections.unmodifiableSequencedMap(shares);
    }

    /** Returns all trials, in the order of their numbers. If configurations were chosen one by one and the sweep ended early, these are fewer than {@link Tuner#trials}. */
    public List<Result<C, M>> all() {
        return all;
    }

    /** Returns the trials that failed. */
    public List<Result<C, M>> failures() {
        return all.stream().filter(result -> result.status().isFailure()).toList();
    }

    /** Returns a table for people, with one line for each trial: the best first, failed ones last. */
    public String table() {
        return ResultTable.text(scoring.ranking(), scoring.ranking().ranked(all));
    }

    /**
     * Writes a CSV file (RFC 4180) with one line for each trial, in the order of their numbers. The columns are the trial's status, its configuration and its last metrics. Components of inner records have names such as {@code config.optimizer.momentum}, and are
     * empty for trials without them.
     *
     * <p>A text that a spreadsheet would run as a formula gets an apostrophe in front.
     */
    public void toCsv(Path file) throws IOException {
        ResultFiles.csv(all, file);
    }

    /** Writes all results, with the metrics of every report, to a JSON file. Infinite numbers and NaN are written as strings. */
    public void toJson(Path file) throws IOException {
        ResultFiles.json(sweep, scoring.ranking(), all, file);
    }

    /** Writes the checkpoint of the {@linkplain #best() best} trial to a file, see {@link Result#saveCheckpoint}. */
    public void saveCheckpoint(Path file) throws IOException {
        best().saveCheckpoint(file);
    }

    /** Writes a report with the best trial, the learning curves, the effect of each parameter and a table of trials. It is a single HTML file that has no scripts and loads nothing. */
    public void toHtml(Path file) throws IOException {
        ResultFiles.write(file, HtmlReport.of(plain()));
    }

    /** Writes event files for {@code tensorboard --logdir FOLDER}: a subfolder for each trial, with its parameters and the curves of its metrics. A second call replaces them. */
    public void toTensorBoard(Path folder) throws IOException {
        TensorBoardFiles.write(plain(), folder);
    }

    /**
     * Sends the trials to an MLflow tracking server, with their parameters and the curves of their metrics. Each call adds one run with a child run for each trial to the experiment that has the name of the sweep.
     *
     * <p>Credentials come from the variables {@code MLFLOW_TRACKING_TOKEN}, or {@code MLFLOW_TRACKING_USERNAME} and {@code MLFLOW_TRACKING_PASSWORD}.
     *
     * @param server an address such as {@code http://localhost:5000}
     */
    public void toMlflow(URI server) throws IOException {
        new MlflowExport(server, System.getenv()).send(plain());
    }

    /** Describes each configuration with the objectives of another sweep. */
    List<Observation<C>> observations(TrialRanking<M> other) {
        return scoring.ranking().groups(all).stream()
                .map(group -> other.observe(0, group))
                .toList();
    }

    private SweepExport plain() {
        return PlainResults.of(sweep, scoring.ranking(), all);
    }
}
