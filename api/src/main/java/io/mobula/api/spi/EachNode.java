package io.mobula.api.spi;

import java.util.function.Consumer;
import java.io.IOException;
import io.mobula.api.error.JobException;
import java.util.Optional;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.resource.Resources;
import java.util.List;

/** Runs a task of a program on each node that can do its work. A node that is leaving passes its task on to another. */
public final class EachNode {
    private EachNode() {}

    public static <T> List<ObjectRef<T>> submit(Mobula session, String name, Task<T> task) {
        return session.cluster().nodes().stream()
                .filter(node -> node.capacity().amount(Resources.CPU) > 0)
                .map(node -> session.task()
                        .name(name)
                        .cpus(0)
                        .preferNode(node.name())
                        .<T>submit(task))
                .toList();
    }

    /** Waits for tasks that fetch the program. One node's failure is only noted, because the work may never run there. */
    public static void await(List<ObjectRef<Boolean>> tasks, Consumer<String> notes) {
        for (ObjectRef<Boolean> task : tasks) {
            try {
                var _ = task.get();
            } catch (TaskFailedException | JobException failure) {
                notes.accept("A node lacks this program's data and packages. " + failure.getMessage());
            }
        }
    }

    /** Calls {@link ProgramFiles#keep}. */
    public record KeepProgram() implements Task<Boolean> {
        @Override
        public Boolean call() throws IOException {
            Optional<ProgramFiles> files = Providers.get().programFiles();
            if (files.isEmpty()) return false;
            files.get().keep();
            SubmittedFolder.keep(files.get().workingFolder());
            return true;
        }
    }

    /** Calls {@link ProgramFiles#collectLeft}, and returns all paths. */
    public static List<String> collectLeftFiles(Mobula session) {
        return submit(session, "collect files", new Collect()).stream()
                .flatMap(paths -> paths.get().stream())
                .sorted()
                .toList();
    }

    private record Collect() implements Task<List<String>> {
        @Override
        public List<String> call() {
            return Providers.get().programFiles().map(ProgramFiles::collectLeft).orElse(List.of());
        }
    }
}
