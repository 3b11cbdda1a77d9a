package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Command;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a command that saves files of its folder as artifacts.
 *
 * @param store the address of their store
 */
public record ArtifactRecipe(CommandRecipe command, List<String> files, Expression store, boolean keepsAfterFailure)
        implements Recipe {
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
        ArtifactStore place = storeAt(store.text(sources), "artifacts");
        Command made = command.command(sources);
        for (String file : files) made = made.output(file, place);
        if (keepsAfterFailure) made = made.keepAfterFailure();
        return command.secrets().isEmpty() ? made : made.withSecrets(command.secrets());
    }

    /** Refuses a relative path, which would name another folder in each process. */
    public static ArtifactStore storeAt(String address, String contents) {
        if (address.contains("://") || Path.of(address).isAbsolute()) return ArtifactStore.at(address);
        throw new IllegalArgumentException(
                "the store of " + contents + " must be an absolute path or a URL, not '" + address + "'");
    }

    /** As a recipe, the address of the store counts in the workflow's hash. */
    @Override
    public boolean isConstant() {
        return false;
    }
}
