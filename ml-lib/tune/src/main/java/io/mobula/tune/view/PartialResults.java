package io.mobula.tune.view;

import io.mobula.api.spi.PrintableText;
import io.mobula.tune.Result;
import io.mobula.tune.export.ResultFiles;
import io.mobula.tune.rank.TrialRanking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The results so far of a sweep whose program is interrupted.
 *
 * @param frame the current progress of the sweep
 */
record PartialResults<C, M>(Frame frame, TrialRanking<M> ranking, List<Result<C, M>> all) {
    private static final int SHOWN = 5;
    private static final int LONGEST_NAME = 40;

    /** Describes the progress of the sweep and its best trials. */
    String summary() {
        List<Result<C, M>> best = ranking.leaders(all).stream().limit(SHOWN).toList();
        return "\nInterrupted. " + frame.counts() + "\n"
                + (best.isEmpty()
                        ? "No trial has reported yet."
                        : "The best so far:\n" + ResultTable.text(ranking, best));
    }

    /** Writes all results to a CSV file in a new temporary folder, if there are any. Returns the text to print about it. The file is not JSON, because loading the JSON library takes too long while a program is ending. */
    String save() {
        if (all.stream().noneMatch(Result::counts)) return "";
        String name = frame.sweep().replaceAll("[^A-Za-z0-9._-]+", "_");
        String start = name.substring(0, Math.min(name.length(), LONGEST_NAME));
        try {
            Path file = Files.createTempDirectory("mobula-" + start + "-").resolve("results.csv");
            ResultFiles.csv(all, file);
            return "All results so far are in " + file;
        } catch (IOException e) {
            return "The results so far could not be saved: " + PrintableText.of(e.toString());
        }
    }
}
