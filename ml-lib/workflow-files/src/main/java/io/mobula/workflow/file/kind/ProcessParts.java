package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.ANY;
import static io.mobula.workflow.file.StepSetting.Type.BOOLEAN;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.workflow.file.StepSetting.Type.TEXTS;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.run.log.StepPaths;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Command;
import io.mobula.workflow.container.ImageOptions;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.ArtifactRecipe;
import io.mobula.workflow.file.body.CommandRecipe;
import io.mobula.workflow.file.body.ModelRecipe;
import io.mobula.workflow.file.body.Recipe;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Expression.Literal;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.workflow.io.CommandOptions;
import io.mobula.workflow.io.CommandRun;
import io.mobula.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** The parts of the process of a step {@code command}, {@code shell} or {@code script}. The kind adds the words. */
final class ProcessParts {
    static final List<StepSetting> SETTINGS = List.of(
            Variables.ENV,
            Variables.SECRETS,
            StepSetting.of("files", TEXTS, "Files beside this one that the program finds in its folder.")
                    .optional(),
            StepSetting.of("write", ANY, "The contents of further files in the program's folder.")
                    .map()
                    .optional(),
            StepSetting.of("outputs", TEXTS, "Files that the step writes and later steps read.")
                    .optional(),
            StepSetting.group(
                            "artifacts",
                            "Saves files that the program writes in a store, where they outlive the run.",
                            StepSetting.of("files", TEXTS, "Their names."),
                            StepSetting.of("store", TEXT, "A folder or an s3:// address."),
                            StepSetting.of("keep-after-failure", BOOLEAN, "Also saves the files of a failed attempt.")
                                    .literal()
                                    .optional())
                    .insteadOf("model"),
            StepSetting.group(
                            "model",
                            "Saves a folder that the program writes as a version of the model that the step produces.",
                            StepSetting.of("folder", TEXT, "Its name."),
                            StepSetting.of("store", TEXT, "A folder or an s3:// address."))
                    .optional(),
            ImageKey.SETTING);

    static final String PASS_AS_DATA = "Pass it in \"env\", and read the variable there, as in \"$NAME\"";

    final List<Expression> words = new ArrayList<>();
    /** If not empty, these words run, and {@link #words} only identify the step. */
    final List<Expression> executedWords = new ArrayList<>();

    final Map<String, Expression> written = new TreeMap<>();
    final Map<String, byte[]> files = new TreeMap<>();

    private final Map<String, Shape> artifacts = new TreeMap<>();
    private final StepSource step;
    private final ValueReader values;
    private final Problems problems;
    private Optional<ImageOptions> image = Optional.empty();

    private ProcessParts(StepSource step) {
        this.step = step;
        this.values = step.values();
        this.problems = step.problems();
    }

    /** @param program adds the words, after the files are known */
    static TaskPlan plan(StepSource step, Consumer<ProcessParts> program) {
        return new ProcessParts(step).plan(program);
    }

    private TaskPlan plan(Consumer<ProcessParts> program) {
        YamlNode node = step.node();
        Map<String, Expression> environment = Variables.environment(step);
        Optional<Command> inImage = problems.read(node, "image", value -> ImageKey.read(value, values));
        inImage.ifPresent(
                command -> command.environment().forEach((option, text) -> environment.put(option, new Literal(text))));
        image = inImage.flatMap(command -> CommandOptions.of(command).image());
        problems.eachItem(node, "files", file -> {
            String name = inFolder(file);
            files.put(name, step.file().read(file, name));
        });
        problems.eachField(node, "write", this::write);
        var outputs = new TreeSet<String>();
        problems.eachItem(node, "outputs", file -> outputs.add(inFolder(file)));
        Map<String, String> secrets = Variables.secrets(node, values);
        Optional<Function<CommandRecipe, Recipe>> saving =
                problems.read(node, "model", this::model).or(() -> problems.read(node, "artifacts", this::artifacts));
        problems.check(() -> program.accept(this));
        Shape shape = Shape.command(outputs);
        if (usesEntrypoint()) {
            var entrypoint = new Literal(inImage.orElseThrow().words().getFirst());
            words.addFirst(entrypoint);
            if (!executedWords.isEmpty()) executedWords.addFirst(entrypoint);
            shape = new Shape(Shape.Kind.ENTRY_POINT, shape.fields(), Optional.empty());
        }
        if (node.has("artifacts")) shape = shape.with("artifacts", Shape.object(artifacts));
        Function<List<Expression>, Recipe> recipe = all -> {
            var command =
                    new CommandRecipe(List.copyOf(all), environment, written, files, List.copyOf(outputs), secrets);
            return saving.map(with -> with.apply(command)).orElse(command);
        };
        var plan = new TaskPlan(recipe.apply(words), shape);
        return executedWords.isEmpty() ? plan : plan.executing(recipe.apply(executedWords));
    }

    private Function<CommandRecipe, Recipe> model(YamlNode node) {
        List<Asset> produced = step.produces();
        if (produced.size() != 1)
            throw node.mistake("the step must produce exactly one asset, which is the model. Add \"produces: NAME\"");
        String folder = inFolder(node.get("folder"));
        Expression store = values.text(node.get("store"));
        return command -> new ModelRecipe(command, produced.getFirst().name(), folder, store);
    }

    private Function<CommandRecipe, Recipe> artifacts(YamlNode node) {
        for (YamlNode name : node.get("files").items()) {
            var _ = name.checked(() -> StepPaths.checkName(CommandRun.artifactName(inFolder(name))));
            artifacts.put(inFolder(name), Shape.ARTIFACT);
        }
        if (artifacts.isEmpty()) throw node.get("files").mistake("expected the name of at least one file");
        Expression store = values.text(node.get("store"));
        if (ValueReader.isConstant(store) && step.file().location().isPresent()) {
            var _ = node.get("store").checked(() -> ArtifactRecipe.storeAt(store.text(Sources.NONE), "artifacts"));
        }
        boolean keeps =
                problems.read(node, "keep-after-failure", YamlNode::flag).orElse(false);
        return command -> new ArtifactRecipe(command, List.copyOf(artifacts.keySet()), store, keeps);
    }

    /** Whether the words are arguments of the image's entry point. */
    boolean usesEntrypoint() {
        return image.filter(ImageOptions::usesEntrypoint).isPresent();
    }

    /** Whether the program starts in the command's folder. */
    boolean startsInFolder() {
        return image.flatMap(ImageOptions::workdir).isEmpty();
    }

    private void write(YamlNode.Field field) {
        String name = inFolder(field.key());
        if (files.containsKey(name)) throw field.key().mistake(quote(name) + " is also in \"files\". Rename one");
        YamlNode value = field.value();
        written.put(
                name, value.isSingle() ? values.text(value) : values.data(value).expression());
    }

    static List<YamlNode> wordsOf(YamlNode node) {
        if (node.isSingle() && node.text().contains(" "))
            throw node.mistake("no shell splits this text into words. Write a list such as [ls, -l], or use \"shell\"");
        if (node.items().isEmpty() || node.items().getFirst().text().isBlank())
            throw node.mistake("expected a program and its arguments, such as [ls, -l]");
        return node.items();
    }

    static boolean isFromRun(Expression value) {
        return !ValueReader.isConstant(value) && !value.equals(ValueReader.UNKNOWN.expression());
    }

    /** The name of a file in the command's folder. */
    String inFolder(YamlNode node) {
        String name = values.fixed(node);
        var _ = node.checked(() -> Command.of("true").output(name));
        return name;
    }
}
