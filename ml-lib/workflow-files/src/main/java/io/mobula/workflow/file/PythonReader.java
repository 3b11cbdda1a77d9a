package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.python.PythonProject;
import io.mobula.python.step.NotebookFile;
import io.mobula.workflow.Command;
import io.mobula.workflow.file.body.PythonRecipe;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.yaml.Spelling;
import io.mobula.yaml.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads one step with {@code python} or {@code notebook}. */
record PythonReader(FileContext file, ValueReader values) {
    static final List<String> KEYS = List.of("with", "env", "secrets");
    static final List<String> NOTEBOOK_KEYS = List.of("with", "env", "secrets", "outputs");

    Step function(YamlNode step, StepOptions options) {
        YamlNode main = step.get("python");
        var code = new PythonRecipe.OfFunction(file.pythonTarget(main));
        return StepReader.task(options, main, recipe(step, file.python(main), code), Shape.ANY);
    }

    Step notebook(YamlNode step, StepOptions options) {
        YamlNode main = step.get("notebook");
        PythonProject project = file.python(main);
        String path = main.checked(() -> project.notebook(values.fixed(main)).path());
        if (file.reader().files().isOnDisk()) check(step, project, path);
        var outputs = new TreeSet<String>();
        file.problems().eachItem(step, "outputs", node -> {
            String name = values.fixed(node);
            outputs.addAll(node.checked(() -> Command.of("true").output(name)).outputs());
        });
        var code = new PythonRecipe.OfNotebook(path, List.copyOf(outputs));
        return StepReader.task(options, main, recipe(step, project, code), Shape.command(outputs));
    }

    private void check(YamlNode step, PythonProject project, String path) {
        YamlNode main = step.get("notebook");
        Map<String, byte[]> files = file.project().contents(main);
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
        file.problems().eachField(step, "with", field -> {
            var _ = field.key().checked(() -> {
                notebook.checkParameter(field.key().text());
                return notebook;
            });
        });
    }

    private PythonRecipe recipe(YamlNode step, PythonProject project, PythonRecipe.Code code) {
        Problems problems = file.problems();
        Map<String, Expression> arguments = arguments(step);
        var environment = new TreeMap<String, Expression>();
        problems.eachField(
                step, "env", field -> environment.put(CommandReader.variable(field.key()), values.text(field.value())));
        return new PythonRecipe(project, code, arguments, environment, values.secrets(step, CommandReader::variable));
    }

    /** The keyword arguments under {@code with}. As in Python, they and their mappings keep their order. */
    Map<String, Expression> arguments(YamlNode owner) {
        var arguments = new LinkedHashMap<String, Expression>();
        Problems problems = file.problems();
        for (YamlNode.Field field :
                problems.read(owner, "with", YamlNode::fields).orElse(List.of()))
            problems.check(() -> arguments.put(
                    argument(field.key()), ValueReader.forPython(values.data(field.value()), field.value())));
        return arguments;
    }

    private static String argument(YamlNode key) {
        if (key.text().matches("(?U)(?!\\d)\\w+")) return key.text();
        throw key.mistake(quote(key.text()) + " cannot be a name in Python. Use letters, digits and '_'");
    }
}
