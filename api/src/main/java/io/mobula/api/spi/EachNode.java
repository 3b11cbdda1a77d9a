package io.mobula.api.spi;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.error.JobException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.resource.Resources;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a task of a program on each node that can do its work. A node that is leaving passes its task on to another. */
public final class EachNode {
    private EachNode() {}

    public static <T> List<ObjectRef<T>> submit(Mobula session, String name, Task<T> task) {
        return session.cluster().nodes().stream()
                .filter(node -> node.capacity().amount(Resources.CPU) > 0)
                .map(node -> Providers.get()
                        .unlisted(session.task())
                        .name(name)
                        .cpus(0)
                        .preferNode(node.name())
                        .<T>submit(task))
                .toList();
    }

    /**
     * Waits for tasks that fetch the program. One node's failure is only noted, because the work may never run there.
     *
     * @return whether all have succeeded
     */
    @CanIgnoreReturnValue
    public static boolean await(List<ObjectRef<Boolean>> tasks, Consumer<String> notes) {
        boolean haveAll = true;
        for (ObjectRef<Boolean> task : tasks) {
            try {
                var _ = task.get();
            } catch (TaskFailedException | JobException failure) {
                notes.accept("A node lacks this program's data and packages. " + failure.getMessage());
                haveAll = false;
            }
        }
        return haveAll;
    }

    /** Calls {@link ProgramFiles#keep}. */
    public record KeepProgram() implements Task<Boolean> {
        @Override
        public Boolean call() throws IOException {
            Optional<ProgramFiles> files = Providers.get().programFiles();
            if (files.isEmpty()) return false;
            files.get().keep();
            return true;
        }
    }
}
