package io.mobula.python.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table "The environment" in docs/python-environments.md. */
class RequirementsTest extends ProjectFolders {
    private static final String HEADER = "# /// script\n# dependencies = []\n# ///\n";
    private static final Map<String, Map.Entry<String, String>> FILES = Map.of(
            "dependencies", Map.entry("pyproject.toml", "[project]\ndependencies = [\n  'numpy']"),
            "none", Map.entry("pyproject.toml", "[project]\ndependencies = [ ]"),
            "tools", Map.entry("pyproject.toml", "[tool.ruff]"),
            "poetry", Map.entry("pyproject.toml", "[tool.poetry.dependencies]"),
            "lock", Map.entry("uv.lock", ""),
            "standard", Map.entry("pylock.toml", ""),
            "list", Map.entry("requirements.txt", ""),
            "script", Map.entry("a.py", HEADER),
            "twin", Map.entry("b.py", HEADER + "pass"),
            "inner", Map.entry("lib/c.py", HEADER));

    private Optional<String> chosenAmong(String kinds) throws IOException {
        for (String kind : kinds.split(" ", -1))
            write(FILES.get(kind).getKey(), FILES.get(kind).getValue());
        return Requirements.find(folder, ProgramPack.filesOfNamed(folder, Set.of(), List.of(), _ -> {}))
                .map(Requirements::name);
    }

    @ParameterizedTest
    @CsvSource({
        "dependencies list, pyproject.toml",
        "none lock list, pyproject.toml",
        "none list, requirements.txt",
        "poetry list script, requirements.txt",
        "none script, pyproject.toml",
        "tools script twin, a.py",
        "poetry script, pyproject.toml",
        "tools standard, pylock.toml",
        "standard script, a.py",
        "tools inner,"
    })
    void theFirstRowThatFitsDecides(String kinds, String chosen) throws IOException {
        assertEquals(Optional.ofNullable(chosen), chosenAmong(kinds));
    }
}
