package io.mobula.workflow.cli;

import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.command.DeploymentList;
import io.mobula.run.cli.Console;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A deployment as {@code mobula runs} lists it. It is not in the journal: its controller is asked.
 *
 * @param id the name of the deployment after {@code serve.}
 */
record ListedDeployment(String id, String deployment, Enum<?> state, String note) {
    static final String PREFIX = "serve.";

    /** The list of runs does not wait longer for a controller that is restarting. */
    private static final int WAIT_SECONDS = 5;

    /** All deployments of the cluster. If their controller does not answer, prints a warning and returns none. */
    static List<ListedDeployment> all(Mobula mobula, Console console) {
        var question =
                new FutureTask<>(() -> ServiceLoader.load(DeploymentList.class, ListedDeployment.class.getClassLoader())
                        .findFirst()
                        .map(deployments -> deployments.list(mobula))
                        .orElse(List.of()));
        Thread.startVirtualThread(question);
        try {
            return question.get(WAIT_SECONDS, TimeUnit.SECONDS).stream()
                    .map(ListedDeployment::of)
                    .toList();
        } catch (ExecutionException | TimeoutException unanswered) {
            boolean isViewer = unanswered.getCause() instanceof MobulaException refused
                    && refused.code() == ErrorCode.ACCESS_DENIED;
            console.warn(
                    isViewer
                            ? "(Deployments are left out: a viewer sees them only in the dashboard and over HTTP.)"
                            : "(Deployments are left out: their controller did not answer. Try `mobula serve status`.)");
            return List.of();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return List.of();
        } finally {
            question.cancel(true);
        }
    }

    private static ListedDeployment of(DeploymentList.Entry entry) {
        return new ListedDeployment(
                PREFIX + entry.name(), entry.name(), entry.state(), "deployment, " + entry.summary());
    }

    /** Names the commands for this deployment. */
    String pointer() {
        return "`mobula serve status` shows its replicas and traffic, `mobula actors` their job, and"
                + " `mobula logs JOB --tasks` their output. `mobula serve remove " + deployment + "` ends it";
    }
}
