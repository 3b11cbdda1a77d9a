package io.mobula.s3;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.files.s3.MemoryS3Server;
import io.mobula.trigger.files.SeaweedServer;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import io.mobula.workflow.file.WorkflowFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The step {@code s3}, with a server in memory. */
class S3StepTest {
    private static MemoryS3Server server;
    private static Mobula mobula;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start(@TempDir Path journal) throws IOException {
        server = new MemoryS3Server();
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(journal));
        mobula.secrets().set("id", SeaweedServer.ACCESS_KEY);
        mobula.secrets().set("key", SeaweedServer.SECRET_KEY);
    }

    @AfterAll
    static void stop() {
        mobula.close();
        server.close();
    }

    private Path file(String steps) throws IOException {
        String access = "endpoint: '" + server.endpoint() + "', credentials: {key-id: id, key: key}";
        return Files.writeString(
                folder.resolve("w.yaml"),
                "name: job\ninputs: {up: {type: text, default: ..}}\ndefaults: {retry: 0}\nsteps:\n"
                        + steps.indent(2).replace("ACCESS", access).replace("FOLDER", folder.toString()));
    }

    private Object run(String steps) throws IOException {
        return Workflows.on(mobula)
                .start(WorkflowFile.load(file(steps)), Map.of())
                .result();
    }

    private static void assertFails(Class<? extends RuntimeException> type, String part, Executable action) {
        String message = String.valueOf(assertThrows(type, action).getMessage());
        assertTrue(message.contains(part), message);
    }

    @Test
    void aFileComesBackByteForByte() throws IOException {
        byte[] bytes = {0, -1, '\r', '\n'};
        Files.write(folder.resolve("in"), bytes);
        assertEquals(Map.of("url", "s3://bucket/copy/b", "name", "b", "size", 4L), run("""
                put: {s3: {put: "s3://bucket/copy/a +é", file: FOLDER/in, region: eu-central-1, ACCESS}}
                get: {s3: {get: "${{ steps.put.url }}", ACCESS}}
                again: {s3: {put: s3://bucket/copy/b, content: "${{ steps.get }}", ACCESS}}
                save: {s3: {get: "${{ steps.again.url }}", file: FOLDER/new/out, ACCESS}}
                """));
        assertArrayEquals(bytes, Files.readAllBytes(folder.resolve("new/out")));
    }

    @Test
    void aCopyOfAFolderKeepsFilesOfTheSameName() throws IOException {
        assertEquals(List.of("dt=1/part", "dt=2/part"), run("""
                one: {s3: {put: s3://bucket/from/dt=1/part, content: a, ACCESS}}
                two: {s3: {put: s3://bucket/from/dt=2/part, content: b, ACCESS}}
                all: {s3: {list: s3://bucket/from/, ACCESS}, after: [one, two]}
                each:
                  for-each: ${{ steps.all }}
                  steps:
                    get: {s3: {get: "${{ item.url }}", ACCESS}}
                    put: {s3: {put: "s3://bucket/to/${{ item.path }}", content: "${{ steps.get }}", ACCESS}}
                copies: {s3: {list: s3://bucket/to/dt, ACCESS}, after: each}
                paths: {value: ["${{ steps.copies[0].path }}", "${{ steps.copies[1].path }}"]}
                """));
    }

    /** Copies three files, of which two have the same name, to a folder of this name. Gives the sizes of the copies. */
    private Object copyByName(String target, String optionOfMap, String optionOfGet) throws IOException {
        return run("""
                one: {s3: {put: s3://bucket/twins/1/part, content: a, ACCESS}}
                two: {s3: {put: s3://bucket/twins/2/part, content: bb, ACCESS}}
                three: {s3: {put: s3://bucket/twins/2/other, content: ccc, ACCESS}}
                all: {s3: {list: s3://bucket/twins/, ACCESS}, after: [one, two, three]}
                each:
                  for-each: ${{ steps.all }}
                  %2$s
                  steps:
                    get: {s3: {get: "${{ item.url }}", ACCESS}%3$s}
                    put: {s3: {put: "s3://bucket/%1$s/${{ run.id }}/${{ item.name }}", content: "${{ steps.get }}", ACCESS}}
                copies: {s3: {list: s3://bucket/%1$s/, ACCESS}, after: each}
                sizes: {for-each: "${{ steps.copies }}", steps: {size: {value: "${{ item.size }}"}}}
                """.formatted(target, optionOfMap, optionOfGet));
    }

    @Test
    void itemsThatWouldWriteTheSameFileAreRefusedBeforeAnyIsWritten() throws IOException {
        assertFails(
                WorkflowException.class,
                "items 0 and 2 would both write s3://bucket/flat/…/part in steps.put",
                () -> copyByName("flat", "", ""));
        assertEquals(List.of(), run("left: {s3: {list: s3://bucket/flat/, ACCESS}}"));
    }

    @Test
    void skippedItemsAndItemsThatRunInTurnMayHaveTheSameTarget() throws IOException {
        assertEquals(List.of(3L, 2L), copyByName("chosen", "", ", when: '${{ item.size > 1 }}'"));
        assertEquals(List.of(3L, 2L), copyByName("last", "concurrency: 1", ""));
    }

    @Test
    void theTargetsWithinBlocksAreCheckedToo() throws IOException {
        String file = """
                each:
                  for-each: [{day: mon, n: 1}, {day: mon, n: 2}]
                  steps:
                    outer:
                      steps:
                        inner:
                          when: ${{ item.n > %d }}
                          steps: {put: {s3: {put: "s3://bucket/block/${{ item.day }}", content: "${{ item.n }}", ACCESS}}}
                all: {s3: {list: s3://bucket/block/, ACCESS}, after: each}
                size: {value: "${{ steps.all[0].size }}"}
                """;
        assertFails(WorkflowException.class, "would both write s3://bucket/block/mon", () -> run(file.formatted(0)));
        assertEquals(1L, run(file.formatted(1)));
    }

    @Test
    void itemsMayWriteTheSameDataToOneFile() throws IOException {
        String file = """
                each:
                  for-each: [{day: mon, n: 1}, {day: mon, n: 2}]
                  steps: {put: {s3: {put: "s3://bucket/same/${{ item.day }}/done", content: "%s", ACCESS}}}
                all: {s3: {list: s3://bucket/same/, ACCESS}, after: each}
                size: {value: "${{ steps.all[0].size }}"}
                """;
        assertEquals(2L, run(file.formatted("ok")));
        assertEquals(3L, run(file.formatted("${{ item.day }}")));
        assertFails(WorkflowException.class, "would both write", () -> run(file.formatted("${{ item.n }}")));
    }

    @Test
    void aStarIsPartOfANameAndDeletesOnlyThatFile() throws IOException {
        assertEquals(List.of(Map.of("url", "s3://bucket/stars/a", "name", "a", "path", "a", "size", 7L)), run("""
                plain: {s3: {put: s3://bucket/stars/a, content: {n: 1}, ACCESS}}
                star: {s3: {put: "s3://bucket/stars/*", content: x, ACCESS}}
                delete: {s3: {delete: "s3://bucket/stars/*", ACCESS}, after: [plain, star]}
                missing: {s3: {delete: s3://bucket/stars/none, ACCESS}}
                list: {s3: {list: s3://bucket/stars/, ACCESS}, after: [delete, missing]}
                """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            get: s3://bucket/none, file: FOLDER/out → it does not exist
            put: s3://bucket/none, file: FOLDER/out → This node has no file
            list: "s3://bucket/in/*.csv" → * is part of the name, and no pattern
            get: "s3://bucket/in/${{ input.up }}/a" → cannot have ".." as a part
            get: s3://bucket/a, file: "FOLDER/in/${{ input.up }}/out" → cannot have ".." as a part
            """)
    void aStepFailsWithItsCauseAndWritesNothing(String settings, String cause) {
        assertFails(WorkflowException.class, cause, () -> run("a: {s3: {" + settings + ", ACCESS}}"));
        assertFalse(Files.exists(folder.resolve("out")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            get: s3://b/a, put: s3://b/a → exactly one of the keys get, put, list, delete
            put: s3://b/a → exactly one of the keys content, file
            get: s3://b/a, content: x → "content" belongs to "put"
            delete: s3://b/a, file: /a → "file" belongs to "get" or "put"
            delete: s3://b → "delete" needs the URL of one file
            get: s3://b/in/ → "get" needs the URL of one file
            get: s3://b/a, file: a → "file" must be an absolute path
            get: s3://b/a, file: /in/ → "file" names a folder
            list: s3://b/, endpoint: "http://me:word@localhost" → without a user, a password or a query
            """)
    void wrongSettingsAreFoundWithoutARun(String settings, String mistake) {
        assertFails(WorkflowFileException.class, mistake, () -> WorkflowFile.load(file("a: {s3: {" + settings + "}}")));
    }
}
