package io.mobula.api.spi;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.TaskBuilder;
import io.mobula.api.error.JobException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.resource.Resources;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs a task of a program on each node that can do its work. A node that is leaving passes its task on to another. */
public final class EachNode {
    private EachNode() {}

    public static <T> List<ObjectRef<T>> submit(Mobula session, String name, Task<T> task) {
        return nodes(session).map(node -> node.name(name).<T>submit(task)).toList();
    }

    private static Stream<TaskBuilder> nodes(Mobula session) {
        return session.cluster().nodes().stream()
                .filter(node -> node.capacity().amount(Resources.CPU) > 0)
                .map(node -> session.task().cpus(0).preferNode(node.name()));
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
            return true;
        }
    }

    /** Calls {@link ProgramFiles#answerPeer}. */
    public static List<byte[]> askCopies(Mobula session, byte[] question) {
        return results(session, "list changed files", new AskCopy(question));
    }

    /** Calls {@link ProgramFiles#collectLeft}, and returns all paths. */
    public static List<String> collectLeftFiles(Mobula session) {
        var newest = new HashMap<String, Long>();
        for (Map<String, Long> ofNode : results(session, "list left files", new ListLeft()))
            ofNode.forEach((path, millis) -> newest.merge(path, millis, Math::max));
        if (newest.isEmpty()) return List.of();
        // One after the other, because the nodes of one machine have the same files.
        return nodes(session)
                .map(node -> node.name("collect files")
                        .<List<String>>submit(new Collect(newest))
                        .get())
                .flatMap(List::stream)
                .sorted()
                .toList();
    }

    private static <T> List<T> results(Mobula session, String name, Task<T> task) {
        return submit(session, name, task).stream().map(ObjectRef::get).toList();
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record AskCopy(byte[] question) implements Task<byte[]> {
        @Override
        public byte[] call() throws IOException {
            Optional<ProgramFiles> files = Providers.get().programFiles();
            return files.isPresent() ? files.get().answerPeer(question) : new byte[0];
        }
    }

    private record ListLeft() implements Task<Map<String, Long>> {
        @Override
        public Map<String, Long> call() throws IOException {
            Optional<ProgramFiles> files = Providers.get().programFiles();
            return files.isPresent() ? files.get().listLeft() : Map.of();
        }
    }

    private record Collect(Map<String, Long> newest) implements Task<List<String>> {
        @Override
        public List<String> call() {
            return Providers.get()
                    .programFiles()
                    .map(files -> files.collectLeft(newest))
                    .orElse(List.of());
        }
    }
}
