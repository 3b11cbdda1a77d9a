package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.spi.EachNode;
import io.mobula.api.spi.Providers;
import java.io.IOException;
import java.util.Set;

/** Gives each node the files, packages and variables of a program, because its lasting work may move there after its end. */
record LeaveOnNodes(Program program) implements Task<Boolean> {
    static void run(Mobula session, Program program) {
        EachNode.await(
                EachNode.submit(session, "fetch the program", new LeaveOnNodes(program)),
                line -> System.err.println("mobula: " + line));
    }

    @Override
    public Boolean call() throws IOException, InterruptedException {
        Set<String> ofUser = Providers.get()
                .programFiles()
                .map(files -> files.variables().keySet())
                .orElse(Set.of());
        program.view().orElseThrow().save(program.id(), ofUser);
        return new EachNode.KeepProgram().call();
    }
}
