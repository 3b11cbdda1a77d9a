package io.mobula.workflow.file.spi;

import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A module that adds kinds of step to workflow files, with a key at the top of a file and with workflows that are
 * functions of another language. It is a service.
 */
public interface FileExtension {
    /** The value of the extension's key in one file, with the state that the steps of that file share. */
    interface Section {
        /** Called after all steps. */
        void finish(Problems problems);
    }

    /** A function that a step {@code workflow} runs, with its input. */
    record Call(Workflow<Object, Object> workflow, Expression input) {}

    List<RecipeKind> kinds();

    /** The key at the top of a file, for the JSON schema. The {@link Section} checks it. */
    StepSetting setting();

    /** @param value empty if the file lacks the key */
    Section open(SourceFile file, Optional<YamlNode> value);

    /** Whether this name of a workflow is a function of the extension, and no file. */
    boolean isFunction(String name);

    /** Loads a function in place of a file. Throws {@link IllegalArgumentException}. */
    LoadedFile load(Path function, Optional<String> environment);

    /** Reads a step {@code workflow} that names a function. */
    Call call(StepSource step);
}
