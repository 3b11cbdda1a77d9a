package io.mobula.workflow.file;

import io.mobula.python.PythonProject;
import io.mobula.python.flow.PythonFlow;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.workflow.file.ml.FileProject;
import io.mobula.workflow.file.ml.Keywords;
import io.mobula.workflow.file.ml.NotebookStep;
import io.mobula.workflow.file.ml.PythonStep;
import io.mobula.workflow.file.ml.SweepStep;
import io.mobula.workflow.file.ml.TableKind;
import io.mobula.workflow.file.ml.TrainStep;
import io.mobula.workflow.file.spi.FileExtension;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.SourceFile;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Adds Python, sweeps, training and tables to workflow files. It lies in the package of {@link PythonDefinition}, which it needs. */
abstract class MlExtension implements FileExtension {
    /** Public only for the service loader. */
    public static final class Service extends MlExtension {}

    private static final Pattern TARGET = Pattern.compile("(?U)[\\w.]+:\\w+");

    @Override
    public List<RecipeKind> kinds() {
        return List.of(new PythonStep(), new NotebookStep(), new SweepStep(), new TrainStep(), new TableKind());
    }

    RecipeKind kind(String key) {
        return kinds().stream()
                .filter(kind -> kind.schema().key.equals(key))
                .findFirst()
                .orElseThrow();
    }

    static void useProject(SourceFile file, PythonProject packed) {
        file.section(FileProject.class).use(packed);
    }

    @Override
    public StepSetting setting() {
        return FileProject.SETTING;
    }

    @Override
    public Section open(SourceFile file, Optional<YamlNode> value) {
        return new FileProject(file, value);
    }

    @Override
    public boolean isFunction(String name) {
        return TARGET.matcher(name).matches();
    }

    @Override
    public LoadedFile load(Path function, Optional<String> environment) {
        if (environment.isPresent())
            throw new IllegalArgumentException("A Python function has no catalog. Leave out --env");
        return PythonDefinition.read(function);
    }

    /** The function checks its input when the step begins. */
    @Override
    public Call call(StepSource step) {
        YamlNode node = step.main();
        FileProject project = FileProject.of(step);
        var flow = new PythonFlow(project.get(node).source(), project.target(node));
        Workflow<Object, Object> inner = node.checked(new PythonDefinition(flow, new InputCheck(List.of()))::workflow);
        Expression input = step.node()
                .find("input")
                .map(given -> Keywords.ordered(step.values().data(given, Shape.Kind.OBJECT), given))
                .orElse(Checked.literal(null).expression());
        return new Call(inner, input);
    }
}
