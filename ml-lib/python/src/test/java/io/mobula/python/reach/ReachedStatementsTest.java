package io.mobula.python.reach;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In each source, {@code EDIT} stands for a number that changes, and {@code load} is the step. */
class ReachedStatementsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "def load(): return EDIT",
                "def load():\n  return helper()\ndef helper():\n  return EDIT",
                "RATE = EDIT\ndef load(): return f'{RATE:>4}'",
                "import random\nrandom.seed(EDIT)\ndef load(): return 1",
                "unused = configure(EDIT)\ndef load(): return 1",
                "a = b = EDIT\ndef load(): return b",
                "@register\ndef other(): return EDIT\ndef load(): return run_all()",
                "class Other(Base):\n  x = EDIT\ndef load(): return Base.all",
                "def other(): return EDIT\ndef load(): return globals()['oth' + 'er']()",
                "def load(): return '#' + 'EDIT'",
                "def load(): return '''\n# EDIT\n'''",
                "def load(): return f\"{d[\"#\"]}\" + str(EDIT)",
                "def load(): return r'\\'#' + str(EDIT)",
                "def load():\n  'EDIT'\n  return load.__doc__",
                "def load(): return 'open # EDIT",
                "if __name__ == '__main__':\n  pass\nelse:\n  x = EDIT\ndef load(): return 1",
                "from pkg.inner import twice\ndef load(): return twice()",
                "from pkg.inner import twice as f\ndef load(): return f()",
                "from pkg import inner\ndef load(): return inner.twice()",
                "from pkg.inner import *\ndef load(): return twice()",
                "import os, pkg.inner as p\ndef load(): return p.twice()",
                "def load():\n  if True: from pkg.rates import (\n    RATE,\n  )\n  return RATE",
                "import subprocess\ndef load(): return subprocess.run('python pkg/rates.py')",
                "def load(): return os.path.exists('data/flag.txt')"
            })
    void anEditOfReachedStatementsCounts(String source) {
        assertNotEquals(digests(source, 1), digests(source, 2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# EDIT\ndef load(): return 1  # EDIT",
                "'''EDIT'''\ndef load():\n  '''EDIT'''\n  return 1",
                "def load(): return f'{1:>4}{{'  # EDIT",
                "def load(): return 1\ndef other(): return EDIT",
                "def load(): return 1\n@mobula.workflow\ndef flow(w): return w.options(timeout=EDIT).task('a', load)",
                "def load(): return 1\nOTHER = Path('/data') / 'EDIT'",
                "def load(): return 1\nif __name__ == '__main__':\n  print(EDIT)",
                "from pkg.inner import twice, plain\ndef load(): return plain()"
            })
    void otherEditsDoNot(String source) {
        assertEquals(digests(source, 1), digests(source, 2));
    }

    @Test
    void layoutCountsOnlyWhereItChangesTheBlocks() {
        Map<String, String> inside = digests("def load():\n  if a:\n    b()\n    c()", 1);
        assertEquals(inside, digests("def load():\r\n\r\n\tif a :\r\n\t\tb( )\r\n\t\tc(\r\n)", 1));
        assertNotEquals(inside, digests("def load():\n  if a:\n    b()\n  c()", 1));
    }

    @Test
    void unwatchedWorkCountsAllFilesButThoseAboutTheProject() {
        assertEquals(
                Set.of("data/flag.txt", "etl.py", "pkg/__init__.py", "pkg/inner.py", "pkg/rates.py"),
                index("", 1).unwatched().keySet());
        assertEquals(6, index("TEXT = open('README.md').read()", 1).unwatched().size());
    }

    private static Map<String, String> digests(String source, int edit) {
        return index(source, edit).reachedBy("etl:load").digests();
    }

    private static ProjectIndex index(String source, int edit) {
        var files = new HashMap<String, byte[]>();
        Map.of(
                        "etl.py", source,
                        "pkg/__init__.py", "",
                        "pkg/inner.py", "from .rates import RATE\ndef twice(): return 2 * RATE\ndef plain(): return 1",
                        "pkg/rates.py", "RATE = EDIT",
                        "data/flag.txt", "EDIT",
                        "README.md", "EDIT",
                        "other.yaml", "name: other\nsteps: {a: {value: EDIT}}")
                .forEach((path, text) ->
                        files.put(path, text.replace("EDIT", "" + edit).getBytes(UTF_8)));
        return new ProjectIndex(files, List.of(""));
    }
}
