package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import io.mobula.workflow.file.WorkflowFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

class PythonTableStepTest extends TableFixture {
    private static final String WORKFLOW = """
            name: scores
            python: {project: model.py}
            catalog: {assets: {numbers: numbers.parquet, scores: {path: out, format: parquet}}}
            steps:
              factor: {value: 1.5}
              score:
                table:
                  read: numbers
                  where: id < 3
                  map: model:Scorer
                  with: {factor: "${{ steps.factor }}"}
                  columns: {score: DOUBLE, id: BIGINT}
                  cpus: 0.5
                  sort: id DESC
                produces: scores
            """;

    private Path workflow(String text) throws IOException {
        return Files.writeString(folder.resolve("w.yaml"), text);
    }

    @Test
    void aClassMapsTheRowsWithTheResultOfAnEarlierStep() throws IOException {
        parquet("numbers.parquet", "SELECT range AS id FROM range(100)");
        Files.writeString(folder.resolve("model.py"), """
                class Scorer:
                    def __init__(self, factor):
                        self.factor = factor

                    def __call__(self, batch):
                        return {"id": batch["id"], "score": batch["id"].to_numpy() * self.factor}
                """);
        var _ = Workflows.on(mobula)
                .start(WorkflowFile.load(workflow(WORKFLOW)), Map.of())
                .result();
        assertEquals(
                "[[3.0, 2], [1.5, 1], [0.0, 0]]",
                query("FROM '" + path("out") + "/*.parquet'").toString());

        Path undeclared = workflow(WORKFLOW.replaceFirst(" +columns: .*\n", ""));
        String mistake = String.valueOf(assertThrows(WorkflowFileException.class, () -> WorkflowFile.load(undeclared))
                .getMessage());
        assertTrue(mistake.contains("name the columns that it returns"), mistake);
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void theExampleGivesTheParagraphsOfADocumentSimilarEmbeddings() throws IOException {
        Path example = Path.of("../../examples/python/embed-documents")
                .toAbsolutePath()
                .normalize();
        String python = "interpreter: '" + System.getProperty("tests.python.models") + "', project: '" + example;
        String text = Files.readString(example.resolve("embed-documents.yaml"))
                .replace("project: model", python + "/model'")
                .replace("documents/*.txt", "'" + example + "/documents/*.txt'");
        var _ = Workflows.on(mobula)
                .start(WorkflowFile.load(workflow(text)), Map.of())
                .result();
        assertEquals(List.of(List.of(6L, true)), query("""
                WITH passages AS (FROM '%s/*.parquet')
                SELECT count(*), bool_and(path = nearest) FROM (
                    SELECT a.path, arg_max(b.path, list_dot_product(a.embedding, b.embedding)) AS nearest
                    FROM passages a, passages b WHERE a.text <> b.text GROUP BY a.path, a.text)
                """.formatted(path("out/embeddings"))));
    }
}
