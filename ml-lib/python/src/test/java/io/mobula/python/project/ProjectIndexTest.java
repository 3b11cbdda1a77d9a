package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.python.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ProjectIndexTest {
    @Test
    void unwatchedWorkCountsAllFilesButThoseAboutTheProject() {
        assertEquals(Set.of("data/flag.txt", "etl.py"), unwatched("'''The steps of other.yaml'''\n# See README.md"));
        assertEquals(Set.of("data/flag.txt", "etl.py", "README.md"), unwatched("TEXT = open('./README.md').read()"));
    }

    private static Set<String> unwatched(String source) {
        var files = new HashMap<String, byte[]>();
        Map.of("etl.py", source, "data/flag.txt", "", "README.md", "", "other.yaml", "steps: {a: {value: 1}}")
                .forEach((path, text) -> files.put(path, text.getBytes(UTF_8)));
        return new ProjectIndex(files, List.of("")).unwatched().keySet();
    }

    static Stream<Arguments> storedDigests() {
        return Stream.of(
                Arguments.of("47dc540c94ceb704a23875c1", ""),
                Arguments.of("6bfbd5b4c76a70e30085d119", "def load():  # why\n    'doc'\n    return 1\n"),
                Arguments.of("c0b7a91f1fba35861124d5e7", """
                        '''top'''
                        import os
                        @register
                        def f():
                          'doc'
                        class A:
                          'doc'
                        class B(A):
                          'doc'
                        if __name__ == '__main__':
                          'x'
                        else:
                          y = f"{d["#"]}"
                        """),
                Arguments.of("5ddeb471af4bcbf8ccc55173", """
                        @mobula.workflow
                        async def f():
                          'doc'
                        def __g():
                          'doc'
                        if __name__ == '__main__':
                          'x'
                        A = 1
                        """),
                Arguments.of("fed4e1d1f6db0b84e9090fba", "def f():\n  'doc'\n  return f.__doc__"),
                Arguments.of("5df3bb01b55f012869763f06", "x = 'open # \n"));
    }

    @ParameterizedTest
    @MethodSource("storedDigests")
    void aModuleHasTheDigestThatOldSweepsHaveStored(String digest, String source, @TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("a.py"), source);
        PackedProject project = Python.project(folder).source().packed();
        assertEquals(digest, project.fileVersionsWithoutComments().orElseThrow().get("the file a.py"));
    }
}
