package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.run.exec.Debuggable;
import io.mobula.run.exec.Debugger;
import io.mobula.run.exec.LoadedBody;
import org.jspecify.annotations.Nullable;

/** Makes a body on the host, when the results that it reads are there, and runs it. */
public record RecipeTask(Recipe recipe, Captured captured) implements Task<@Nullable Object>, LoadedBody, Debuggable {
    @Override
    public @Nullable Object call() throws Exception {
        return recipe.body(captured.sources()).call();
    }

    @Override
    public boolean onlyContinuesSavedWork() {
        return recipe.onlyContinuesSavedWork();
    }

    @Override
    public boolean hasImage() {
        return recipe.hasImage();
    }

    @Override
    public Debugger debugger() {
        return recipe.debugger();
    }
}
