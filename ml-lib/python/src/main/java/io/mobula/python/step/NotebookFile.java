package io.mobula.python.step;

import io.mobula.yaml.Spelling;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The parameters that a notebook declares. Papermill would accept any other without effect.
 *
 * @param parameterCell the code of the first cell with the tag {@code parameters}
 */
public record NotebookFile(String path, Optional<String> parameterCell) {
    private static final Pattern ASSIGNMENT = Pattern.compile("(?Um)^(\\w+) *[:=]");

    /** Throws {@link IllegalArgumentException} if the bytes are not a notebook. */
    public static NotebookFile read(String path, byte[] bytes) {
        JsonNode cells;
        try {
            cells = JsonMapper.shared().readTree(bytes).path("cells");
        } catch (JacksonException malformed) {
            throw new IllegalArgumentException(
                    path + " is not a notebook: it is not JSON. Save it with Jupyter as an .ipynb file", malformed);
        }
        if (!cells.isArray())
            throw new IllegalArgumentException(path + " is not a notebook of format 4. Save it again with Jupyter");
        return new NotebookFile(
                path,
                cells.valueStream()
                        .filter(cell -> cell.path("metadata")
                                .path("tags")
                                .valueStream()
                                .anyMatch(tag -> tag.asString("").equals("parameters")))
                        .findFirst()
                        .map(cell -> code(cell.path("source"))));
    }

    private static String code(JsonNode source) {
        return source.isArray()
                ? source.valueStream().map(line -> line.asString("")).collect(Collectors.joining())
                : source.asString("");
    }

    /** Throws {@link IllegalArgumentException} unless the notebook has this parameter. */
    public void checkParameter(String name) {
        String code = parameterCell.orElseThrow(() -> new IllegalArgumentException(path
                + " has no cell with the tag \"parameters\", so its own values would replace yours. Tag the cell that"
                + " sets the defaults"));
        if (Pattern.compile("(?Um)^[^#\\n]*\\b" + Pattern.quote(name) + "\\b")
                .matcher(code)
                .find()) return;
        List<String> names =
                ASSIGNMENT.matcher(code).results().map(found -> found.group(1)).toList();
        throw new IllegalArgumentException(path + " has no parameter \"" + name + "\". "
                + (names.isEmpty()
                        ? "Give it a default in the cell with the tag \"parameters\""
                        : Spelling.advice(name, names, "parameters")));
    }
}
