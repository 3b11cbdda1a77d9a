package io.mobula.workflow;

import io.mobula.api.Task;
import io.mobula.workflow.io.MetricsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A {@link Command} that writes a version of a {@linkplain Models model}. {@link Command#model} makes it.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public record ModelCommand(
        Command command, Map<String, String> secrets, String model, String folder, ArtifactStore store)
        implements Task<Command.Result> {
    public ModelCommand {
        secrets = new TreeMap<>(secrets);
    }

    /** See {@link Command#withSecrets}. */
    public ModelCommand withSecrets(Map<String, String> variables) {
        return new ModelCommand(command, variables, model, folder, store);
    }

    @Override
    public Command.Result call() throws IOException, InterruptedException {
        AssetOutput output = AssetOutput.of(model);
        return new Command.WithSecrets(command, secrets).call(List.of(folder), workFolder -> {
            Path written = workFolder.resolve(folder);
            if (!Files.isDirectory(written))
                throw new IOException(
                        command().words().getFirst() + " did not write the folder " + folder + " with its model");
            output.model(FolderSnapshot.save(store, written), MetricsFile.read(written));
        });
    }

    @Override
    public String toString() {
        return new Command.WithSecrets(command, secrets).toString();
    }
}
