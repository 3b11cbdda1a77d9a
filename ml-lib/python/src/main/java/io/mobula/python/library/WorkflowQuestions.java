package io.mobula.python.library;

import io.mobula.api.Mobula;
import io.mobula.python.PythonProject;
import io.mobula.python.flow.FlowEntry;
import io.mobula.python.flow.PythonFlow;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Fields;
import io.mobula.python.values.Held;
import io.mobula.python.values.Received;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.library.ChosenChange;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Starts, retries, registers and schedules the workflow of a Python program. The arguments are its code, a dict of
 * settings, and then the input of a start, or else the function's parameters.
 */
record WorkflowQuestions(Mobula session) implements Asks {

    @Override
    public @Nullable Object answer(String name, List<Received> arguments) {
        ProjectSource code = arguments.getFirst().held();
        var given = new Fields(arguments.get(1));
        if (name.equals("workflow")) return start(code, given, arguments.get(2));
        var flow = new PythonFlow(code, given.text("target"));
        var entry =
                new FlowEntry(code, name, flow.name(), given.findText("text").orElse(""), "", Map.of());
        var parameters = List.of(arguments.get(2).as(PythonFlow.Input[].class));
        FlowEntry.Reader reader = entry.reader();
        if (name.equals("retry")) return new Held(retry(reader.define(flow, parameters), given));
        if (name.equals("register")) Workflows.on(session).register(reader.define(flow, parameters));
        else reader.schedule(entry, flow, parameters, given.text("input"), session);
        return null;
    }

    /** Returns the id of the run, and the run. */
    @SuppressWarnings("unchecked") // the arguments by their names
    private List<Object> start(ProjectSource code, Fields given, Received input) {
        var workflow = new PythonProject(code).workflow(given.text("target"));
        var arguments = (Map<String, Object>) input.as(Object.class);
        Workflows workflows = Workflows.on(session);
        Run<?> run = given.findText("key")
                .map(key -> workflows.startOnce(key, workflow, arguments))
                .orElseGet(() -> workflows.start(workflow, arguments));
        return List.of(run.id(), new Held(run));
    }

    private Run<?> retry(Workflow<Object, Object> workflow, Fields given) {
        String id = given.text("run");
        Run<?> run = Workflows.on(session)
                .find(workflow, id)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Workflow %1$s has no run '%2$s'. `mobula runs list %1$s` lists its runs"
                                .formatted(workflow.name(), id)));
        ChosenChange.retryWith(
                session,
                id,
                given.findText("ifChanged").map(ChosenChange::parse),
                () -> RunQuestions.retry(run, given.findText("from")));
        return run;
    }
}
