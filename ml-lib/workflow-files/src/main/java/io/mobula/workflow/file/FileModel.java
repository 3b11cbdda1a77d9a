package io.mobula.workflow.file;

import io.mobula.run.log.Metadata;
import io.mobula.workflow.Out;
import io.mobula.workflow.Wiring;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.CauseFields;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.body.InputField;
import io.mobula.workflow.file.body.IntervalFields;
import io.mobula.workflow.file.body.ScheduledTime;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.loaded.Attachment;
import java.util.List;
import java.util.Set;

/**
 * A file that has been read and checked.
 *
 * @param input has its fields sorted by name, so that their order in the file does not change the fingerprint
 * @param inputInFileOrder the same fields, for forms
 * @param used the names that its expressions read
 */
record FileModel(
        String name,
        FileZone zone,
        InputCheck input,
        InputCheck inputInFileOrder,
        Step steps,
        Set<String> used,
        List<Attachment> attachments,
        Metadata metadata) {
    /** Gives the workflow the description, labels and owners of the file. */
    Workflow<Object, Object> describe(Workflow<Object, Object> workflow) {
        Workflow<Object, Object> described =
                metadata.description().map(workflow::description).orElse(workflow);
        for (var label : metadata.labels().entrySet()) described = described.label(label.getKey(), label.getValue());
        return described.owners(metadata.owners().toArray(String[]::new));
    }

    /** Each step waits for the check of the input, so a wrong input fails the run before its first step. */
    Out<Object> wire(Wiring w, Out<Object> given) {
        Outs outs = Outs.root(w, input.fields().isEmpty() ? List.of() : List.of(given.map(input)));
        // A body captures only the inputs that it reads, so the others are not in its cache key.
        for (InputField field : input.fields()) outs.own().put("input." + field.name(), given.map(field));
        if (used.contains("run.scheduled"))
            outs.own()
                    .put(
                            "run.scheduled",
                            w.<Object>all(List.of(w.scheduledFor(), w.cause())).map(new ScheduledTime(zone)));
        if (used.contains("run.interval"))
            outs.own().put("run.interval", w.interval().map(new IntervalFields(zone)));
        if (used.contains("run.id")) outs.own().put("run.id", w.runId());
        if (used.contains("cause")) outs.own().put("cause", w.cause().map(new CauseFields()));
        return GroupReader.untyped(steps.wiring().wire(outs));
    }
}
