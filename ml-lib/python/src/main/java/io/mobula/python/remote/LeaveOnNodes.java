package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.error.JobException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.api.spi.EachNode;
import io.mobula.api.spi.SubmittedFolder;
import io.mobula.python.project.NodeView;
import java.io.IOException;
import java.nio.file.Path;

/** Gives each node the files, packages and variables of a program, because its lasting work may move there after its end. */
record LeaveOnNodes(Program program) implements Task<Boolean> {
    static void run(Mobula session, Program program) {
        EachNode.await(EachNode.submit(session, "fetch the program", new LeaveOnNodes(program)), line -> System.err.println("mobula: " + line));
    }

    @Override
    public Boolean call() throws IOException, InterruptedException {
        program.view().orElseThrow().save(program.id());
        return new EachNode.KeepProgram().call();
    }
}
