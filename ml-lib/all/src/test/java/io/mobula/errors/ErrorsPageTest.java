package io.mobula.errors;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Generates the tables of {@code docs/errors.md} from the Javadoc of the codes. */
class ErrorsPageTest {
    private static final Path ROOT = Path.of("../..");
    private static final Path PAGE = ROOT.resolve("docs/errors.md");

    /** These exceptions put a prefix before the names of their constants. */
    private static final Map<String, String> PREFIXES = Map.of(
            "CheckpointException", "CHECKPOINT_",
            "DataException", "DATA_",
            "CollectiveException", "COLLECTIVE_",
            "DjlException", "DJL_");

    @Test
    void thePageHasEachCodeWithItsJavadoc() throws IOException {
        var page = new StringBuilder(Files.readString(PAGE));
        fill(page, "# Errors", source("api", "api/error/ErrorCode"));
        fill(
                page,
                "## The libraries",
                source("ml-lib/tune", "tune/SweepException"),
                source("ml-lib/train", "train/TrainChangedException"),
                source("ml-lib/train", "train/TrainException"),
                source("ml-lib/train", "train/checkpoint/CheckpointException"),
                source("ml-lib/train", "train/data/DataException"),
                source("ml-lib/train", "train/feature/EncoderException"),
                source("ml-lib/train", "train/collective/CollectiveException"),
                source("ml-lib/serve", "serve/ServeException"),
                source("ml-lib/workflow", "workflow/WorkflowException"),
                source("ml-lib/triggers", "trigger/TriggerException"),
                source("ml-lib/triggers", "notification/NotificationException"),
                source("ml-lib/python", "python/PythonException"),
                source("ml-lib/python", "python/worker/WorkerLostException"));
        fill(page, "## Tables", source("ml-lib/data", "data/TableException"));
        fill(page, "## XGBoost", source("ml-lib/xgboost", "xgboost/BoostingException"));
        fill(page, "## PyTorch through DJL", source("ml-lib/djl", "djl/DjlException"));

        if (Boolean.getBoolean("tests.pages.write")) Files.writeString(PAGE, page);
        assertIterableEquals(
                page.toString().lines().toList(),
                Files.readAllLines(PAGE),
                "Edit the Javadoc of the code, and run this test with -Dtests.pages.write=true");
    }

    private static Path source(String module, String name) {
        return ROOT.resolve(module + "/src/main/java/io/mobula/" + name + ".java");
    }

    /** Replaces the first table after the heading. */
    private static void fill(StringBuilder page, String heading, Path... sources) throws IOException {
        List<DocumentedCode> codes = new ArrayList<>();
        for (Path source : sources) codes.addAll(DocumentedCode.read(source));
        int section = page.indexOf(heading + "\n");
        assertTrue(section >= 0, "The page lacks the heading " + heading);
        int start = page.indexOf("| code |", section);
        page.replace(start, page.indexOf("\n\n", start), table(codes));
    }

    private static String table(List<DocumentedCode> codes) {
        boolean severalExceptions =
                codes.stream().map(DocumentedCode::exception).distinct().count() > 1;
        var table = new StringBuilder(
                severalExceptions
                        ? "| code | exception | what happened | what to do |\n|---|---|---|---|"
                        : "| code | what happened | what to do |\n|---|---|---|");
        for (DocumentedCode code : codes) {
            table.append("\n| `%s%s` |".formatted(PREFIXES.getOrDefault(code.exception(), ""), code.name()));
            if (severalExceptions) table.append(" `%s` |".formatted(code.exception()));
            table.append(" %s | %s |".formatted(code.happened(), code.remedy()));
        }
        return table.toString();
    }
}
