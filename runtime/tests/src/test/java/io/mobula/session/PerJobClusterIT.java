package io.mobula.session;

import io.mobula.api.ConnectOptions;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract with one executor process for each job. Runs the parts that executors affect, or all parts with {@code
 * -Dtests.long=true}.
 */
@Tag("drill")
@ExtendWith(PerJobClusterIT.AffectedParts.class)
class PerJobClusterIT extends MobulaContract {
    /** Skips the parts that run the same code as in {@link InProcessClusterIT}. */
    static final class AffectedParts implements ExecutionCondition {
        private static final Set<Class<?>> PARTS = Set.of(
                ResultsContract.class,
                CancellationContract.class,
                StreamContract.class,
                ManyResultsContract.class,
                ActorCallsContract.class,
                ActorLivesContract.class);

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            boolean wanted = Boolean.getBoolean("tests.long")
                    || context.getTestMethod()
                            .filter(test -> !PARTS.contains(test.getDeclaringClass()))
                            .isEmpty();
            return wanted
                    ? ConditionEvaluationResult.enabled("a process per job can break it")
                    : ConditionEvaluationResult.disabled("with -Dtests.long=true");
        }
    }

    @TempDir
    static Path place;

    private LoneNode node;

    @Override
    void startCluster() throws Exception {
        node = LoneNode.start(place, "node.unix-socket=auto", "executor.mode=per-job", "executor.heap=256 MiB");
    }

    @Override
    void stopCluster() {
        node.close();
    }

    @Override
    ConnectOptions options() {
        return node.options();
    }
}
