package io.mobula.bench;

import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The inputs of the table benchmarks and their right results. DuckDB for Python makes each when it is first needed. */
record TableFiles(List<String> duckdb, Path folder) {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int MODEL_SEED = 1;

    Path input(TableCase table, long rows) throws IOException, InterruptedException {
        if (table.job().equals(TableCase.INFERENCE)) {
            var _ = made("make-model", MODEL_SEED, "model.onnx");
        }
        return made("make-sales", rows, "sales-" + rows);
    }

    /** Throws unless the output has the expected rows. Then deletes it. */
    void check(TableCase table, Path input, Path output) throws IOException, InterruptedException {
        String job = table.job().equals(TableCase.INFERENCE) ? "expected-scores" : TableCase.SQL;
        run("check", made(job, input, input.getFileName() + "-" + job), output);
        FileTrees.delete(output);
    }

    private Path made(String job, Object source, String name) throws IOException, InterruptedException {
        Path target = folder.resolve(name);
        if (!Files.exists(target)) run(job, source, target);
        return target;
    }

    private void run(String job, Object source, Path target) throws IOException, InterruptedException {
        try (var process = new JobProcess(duckdb, Map.of(), folder)) {
            var _ = process.run(job, source, target, LIMIT);
        }
    }
}
