package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a command that writes a version of a model.
 *
 * @param folder the part of the command's folder that has the model
 * @param store the address of the store for its files
 */
public record ModelRecipe(CommandRecipe command, String model, String folder, Expression store) implements Recipe {
    @Override
    public List<Expression> expressions() {
        return Stream.concat(command.expressions().stream(), Stream.of(store)).toList();
    }

    @Override
    public boolean hasImage() {
        return command.hasImage();
    }

    @Override
    public Task<?> body(Sources sources) {
        return command.command(sources)
                .model(model, folder, ArtifactRecipe.storeAt(store.text(sources), "a model"))
                .withSecrets(command.secrets());
    }
}
