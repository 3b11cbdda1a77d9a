package io.mobula.workflow.file.ml;

import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.workflow.file.StepSetting.Type.TEXTS;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.python.PythonProject;
import io.mobula.python.step.NotebookFile;
import io.mobula.workflow.Command;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.PythonRecipe;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.kind.Variables;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.Spelling;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The step {@code notebook}. */
public final class NotebookStep implements RecipeKind {

    @Override
    public StepSetting schema() {
        return StepSetting.of(
                        "notebook", TEXT, "A Jupyter notebook of the Python project. The run keeps the executed copy.")
                .example("report.ipynb");
    }

    @Override
    public List<StepSetting> besides() {
        return List.of(
                Keywords.setting("The parameters of a notebook."),
                Variables.ENV,
                Variables.SECRETS,
                StepSetting.of("outputs", TEXTS, "Files that the step writes and later steps read.")
                        .optional());
    }

    @Override
    public TaskPlan plan(StepSource step) {
        YamlNode main = step.main();
        PythonProject project = FileProject.of(step).get(main);
        String path =
                main.checked(() -> project.notebook(step.values().fixed(main)).path());
        if (step.file().location().isPresent()) checkFile(step, project, path);
        var outputs = new TreeSet<String>();
        step.problems().eachItem(step.node(), "outputs", node -> {
            String name = step.values().fixed(node);
            outputs.addAll(node.checked(() -> Command.of("true").output(name)).outputs());
        });
        var code = new PythonRecipe.OfNotebook(path, List.copyOf(outputs));
        return new TaskPlan(PythonStep.recipe(step, code), Shape.command(outputs));
    }

    private static void checkFile(StepSource step, PythonProject project, String path) {
        YamlNode main = step.main();
        Map<String, byte[]> files = FileProject.of(step).contents(main);
        byte[] bytes = files.get(path);
        if (bytes == null) {
            List<String> others = files.keySet().stream()
                    .filter(name -> name.endsWith(".ipynb"))
                    .toList();
            throw main.mistake("the Python project has no file " + quote(path) + ". "
                    + (others.isEmpty()
                            ? "Put it there, and check that it is not ignored"
                            : Spelling.advice(path, others, "notebooks")));
        }
        if (project.lock()
                .filter(lock -> !lock.contains("name = \"papermill\""))
                .isPresent())
            throw main.mistake("a notebook needs papermill and ipykernel. Add them to the requirements of the project");
        NotebookFile notebook = main.checked(() -> NotebookFile.read(path, bytes));
        step.problems().eachField(step.node(), "with", field -> {
            var _ = field.key().checked(() -> {
                notebook.checkParameter(field.key().text());
                return notebook;
            });
        });
    }
}
