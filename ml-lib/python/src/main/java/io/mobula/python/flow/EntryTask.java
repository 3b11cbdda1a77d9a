package io.mobula.python.flow;

import io.mobula.api.Task;
import io.mobula.run.exec.LoadedBody;
import org.jspecify.annotations.Nullable;

/**
 * The body of a {@link FlowEntry}. Runs store this record, so its name and components stay.
 *
 * @param arguments the digest of the entry's inputs, as in a {@link FlowTask}
 */
record EntryTask(FlowEntry recipe, String arguments) implements Task<@Nullable Object>, LoadedBody {
    @Override
    public @Nullable Object call() throws Exception {
        return recipe.read().work().call();
    }

    @Override
    public boolean onlyContinuesSavedWork() {
        return !recipe.isDeployment();
    }
}
