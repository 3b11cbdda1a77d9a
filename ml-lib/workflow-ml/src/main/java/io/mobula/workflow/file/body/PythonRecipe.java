package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.python.Notebook;
import io.mobula.python.PythonProject;
import io.mobula.python.project.ProjectVersion;
import io.mobula.python.step.FunctionStep;
import io.mobula.run.cache.ProjectCall;
import io.mobula.run.exec.Debugger;
import io.mobula.run.log.ProjectDigests;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the body of a step {@code python} or {@code notebook}.
 *
 * @param secrets the name of the secret for each variable
 */
public record PythonRecipe(
        PythonProject project,
        Code code,
        Map<String, Expression> arguments,
        Map<String, Expression> environment,
        Map<String, String> secrets)
        implements Recipe, ProjectCall {
    /** The part of the project that runs. */
    public sealed interface Code {}

    public record OfFunction(String target) implements Code {}

    public record OfNotebook(String path, List<String> outputs) implements Code {}

    @Override
    public List<Expression> expressions() {
        return Stream.concat(arguments.values().stream(), environment.values().stream())
                .toList();
    }

    @Override
    @SuppressWarnings("NullAway") // it misses the annotations of a compact constructor in another module
    public Task<?> body(Sources sources) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        arguments.forEach((name, argument) -> {
            Object value = argument.evaluate(sources);
            // Papermill writes parameters into a cell, so a notebook takes only JSON.
            values.put(name, PythonArguments.plain(code instanceof OfNotebook ? Data.plain(value) : value));
        });
        var variables = new TreeMap<String, String>();
        environment.forEach((name, value) -> variables.put(name, CommandRecipe.argument(value, sources)));
        return switch (code) {
            case OfFunction(String target) -> new FunctionStep(project.source(), target, values, variables, secrets);
            case OfNotebook(String path, List<String> outputs) ->
                new Notebook(project.source(), path, values, variables, secrets, outputs);
        };
    }

    /** Nobody watches the files that a notebook reads. */
    @Override
    public Object inCacheKey() {
        Object counted =
                code instanceof OfFunction(String target) ? project.source().inKeyOfCall(target, false) : project;
        return List.of(counted, code, arguments, environment, secrets);
    }

    @Override
    public ProjectDigests projectDigests() {
        return code instanceof OfFunction
                ? ProjectVersion.of(project.source().packed()).digests()
                : ProjectDigests.NONE;
    }

    /** As a recipe, its project and its arguments count as the code of an asset. */
    @Override
    public boolean isConstant() {
        return false;
    }

    @Override
    public Debugger debugger() {
        return code instanceof OfFunction ? Debugger.PDB : Debugger.NONE;
    }
}
