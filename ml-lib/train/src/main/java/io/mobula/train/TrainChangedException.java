package io.mobula.train;

import io.mobula.api.error.CodedException;
import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.library.WorkFacts;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Thrown when a training run would continue, or return, the work of other code or data. See {@link Trainer#ifChanged}. */
public final class TrainChangedException extends CodedException {
    private static final long serialVersionUID = 1L;

    /**
     * Another loop has made the saved checkpoint or result. Remedy: Choose
     * <a href="{@docRoot}/../train.html#when-the-loop-has-changed">{@code ifChanged}</a>, undo the change, or rename.
     */
    public static final String CODE = "TRAIN_CHANGED";

    /** @param spelling says how the user makes a choice */
    TrainChangedException(String run, List<String> differences, Function<IfChanged, String> spelling) {
        super(
                CODE,
                "Training run " + run + " has changed since it was saved: "
                        + PrintableText.of(WorkFacts.sentence(differences))
                        + ". To discard its saved work and train from the beginning, use "
                        + spelling.apply(IfChanged.REPEAT)
                        + ". To keep its checkpoint or result, use " + spelling.apply(IfChanged.KEEP)
                        + ". Or undo the change, or use another name",
                Map.of("run", run),
                null);
    }

    @Override
    public String codeName() {
        return CODE;
    }
}
