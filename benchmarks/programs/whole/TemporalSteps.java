import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityOptions;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerOptions;
import io.temporal.workflow.Async;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Durable steps with Temporal's Java SDK: client and worker in one process. See {@link PeerSteps} for the arguments. */
public class TemporalSteps {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @ActivityInterface
    public interface Steps {
        long empty(int item);
    }

    @WorkflowInterface
    public interface Sum {
        @WorkflowMethod
        long run(boolean atOnce, int count);
    }

    /** Steps are ordinary activities, because the result of a local activity is not saved before the next step starts. */
    public static class SumOfSteps implements Sum {
        private final Steps steps = Workflow.newActivityStub(Steps.class, ActivityOptions.newBuilder().setStartToCloseTimeout(LIMIT).build());

        @Override
        public long run(boolean atOnce, int count) {
            long sum = 0;
            if (atOnce) {
                List<Promise<Long>> results = new ArrayList<>();
                for (int item = 0; item < count; item++) results.add(Async.function(steps::empty, item));
                Promise.allOf(results).get();
                for (Promise<Long> result : results) sum += result.get();
            } else {
                for (int item = 0; item < count; item++) sum += steps.empty(item);
            }
            return sum;
        }
    }

    public static void main(String[] arguments) {
        // Each program has its own queue, so that no task goes to the open poll of an earlier one.
        String queue = "bench-" + ProcessHandle.current().pid();
        var service = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder().setTarget("127.0.0.1:" + arguments[2]).build());
        WorkflowClient client = WorkflowClient.newInstance(service);
        WorkerFactory workers = WorkerFactory.newInstance(client);
        // A new JVM needs more than the default second to schedule a large map.
        Worker worker = workers.newWorker(queue, WorkerOptions.newBuilder().setDefaultDeadlockDetectionTimeout(9_000).build());
        worker.registerWorkflowImplementationTypes(SumOfSteps.class);
        worker.registerActivitiesImplementations((Steps) Work::empty);
        workers.start();
        var options = WorkflowOptions.newBuilder().setTaskQueue(queue).setWorkflowExecutionTimeout(LIMIT).setDisableEagerExecution(false).build();
        PeerSteps.runAndExit(
                arguments,
                count -> client.newWorkflowStub(Sum.class, options).run(true, count),
                count -> client.newWorkflowStub(Sum.class, options).run(false, count));
    }
}
