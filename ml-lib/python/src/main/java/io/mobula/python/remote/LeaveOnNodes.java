package io.mobula.python.remote;

import io.mobula.python.project.NodeView;
import java.nio.file.Path;
import io.mobula.api.spi.SubmittedFolder;
import io.mobula.api.resource.Resources;
import java.io.IOException;
import io.mobula.api.error.JobException;
import java.util.List;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.TaskBuilder;
import io.mobula.api.error.TaskFailedException;

/** Gives each node the files, packages and variables of a program, because its lasting work may move there after its end. */
record LeaveOnNodes(Program program) implements Task<Boolean> {
    /** A node that is leaving passes its task on to another one. */
    static void run(Mobula session, Program program) {
        TaskBuilder light = session.task().name("fetch the program").cpus(0);
        List<ObjectRef<Boolean>> tasks = session.cluster().nodes().stream()
                .filter(node -> node.capacity().amount(Resources.CPU) > 0)
                .map(node -> light.preferNode(node.name()).<Boolean>submit(new LeaveOnNodes(program)))
                .toList();
        for (ObjectRef<Boolean> task : tasks) {
            try {
                var _ = task.get();
            } catch (TaskFailedException | JobException failure) {
                System.err.println("mobula: A node lacks this program's data and packages. " + failure.getMessage());
            }
        }
    }

    @Override
    public Boolean call() throws IOException, InterruptedException {
        NodeView view = program.view().orElseThrow();
 view.save(program.id());
 SubmittedFolder.keep(Path.of(view.top()));
        return true;
    }
}
