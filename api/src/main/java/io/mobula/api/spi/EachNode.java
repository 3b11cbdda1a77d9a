package io.mobula.api.spi;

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
