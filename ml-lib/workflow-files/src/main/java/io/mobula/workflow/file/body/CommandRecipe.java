package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.Command;
import io.mobula.workflow.Content;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.io.CommandOptions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes a {@link Command}. Each word stays one argument, whatever its value contains.
 *
 * @param written the files of the command's folder whose contents are values
 * @param files those that were kept beside the workflow
 */
public record CommandRecipe(
        List<Expression> words,
        Map<String, Expression> environment,
        Map<String, Expression> written,
        Map<String, byte[]> files,
        List<String> outputs,
        Map<String, String> secrets)
        implements Recipe {
    @Override
    public List<Expression> expressions() {
        return Stream.of(words, environment.values(), written.values())
                .flatMap(some -> some.stream())
                .toList();
    }

    @Override
    public boolean hasImage() {
        return CommandOptions.hasImage(environment);
    }

    @Override
    public Task<?> body(Sources sources) {
        Command command = command(sources);
        return secrets.isEmpty() ? command : command.withSecrets(secrets);
    }

    Command command(Sources sources) {
        var variables = new TreeMap<String, String>();
        environment.forEach((name, value) -> variables.put(name, argument(value, sources)));
        List<String> texts = words.stream().map(word -> argument(word, sources)).toList();
        var command = new Command(texts, variables, files, outputs, Map.of(), Map.of());
        for (var file : written.entrySet()) {
            Expression value = file.getValue();
            Object given = value.evaluate(sources);
            command = given instanceof Artifact<?> saved
                    ? command.file(file.getKey(), saved)
                    : command.file(file.getKey(), Data.content(given).orElseGet(() -> Content.of(value.text(sources))));
        }
        return command;
    }

    /** The value as an argument or a variable of a process. */
    public static String argument(Expression value, Sources sources) {
        String text = value.text(sources);
        if (text.indexOf(0) < 0) return text;
        throw new IllegalArgumentException(
                value.title() + " has a zero byte, which no argument or variable can hold. Pass it with \"write\"");
    }
}
