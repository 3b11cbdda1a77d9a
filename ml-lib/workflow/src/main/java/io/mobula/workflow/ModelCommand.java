package io.mobula.workflow;

/** A {@link Command} that writes a version of a {@linkplain Models model}. {@link Command#model} makes it. */
public final class ModelCommand implements Task<Command.Result> {
    // Runs store these fields.
    private final Command.WithSecrets call;
    private final String model;
    private final String folder;
    private final ArtifactStore store;

    ModelCommand(Command.WithSecrets call, String model, String folder, ArtifactStore store) {
        this.call = call;
        this.model = model;
        this.folder = folder;
        this.store = store;
    }

    /** See {@link Command#withSecrets}. */
    public ModelCommand withSecrets(Map<String, String> variables) {
        return new ModelCommand(new Command.WithSecrets(command(), new TreeMap<>(variables)), model, folder, store);
    }

    Command command() {
        return call.command();
    }

    @Override
    public Command.Result call() throws IOException, InterruptedException {
        AssetOutput output = AssetOutput.of(model);
        return call.call(workFolder -> {
            Path written = workFolder.resolve(folder);
            if (!Files.isDirectory(written))
                throw new IOException(command().words().getFirst() + " did not write the folder " + folder + " with its model");
            output.model(FolderSnapshot.save(store, written), MetricsFile.read(written));
        });
    }

    @Override
    public String toString() {
        return call.toString();
    }
}
