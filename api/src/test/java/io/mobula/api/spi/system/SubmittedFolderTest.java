package io.mobula.api.spi.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmittedFolderTest {
    @TempDir
    Path project;

    @TempDir
    Path home;

    @Test
    void anEndedJobKeepsOnlyItsResults() throws IOException {
        for (String name : List.of("data", "table")) Files.writeString(project.resolve(name), "");
        var folder = new SubmittedFolder(home);
        folder.fill(project);
        for (String name : List.of("model", "table")) Files.writeString(home.resolve("files/" + name), "new");

        assertTrue(folder.keepOnlyResults());

        assertTrue(Files.notExists(home.resolve("files/data")));
        assertEquals(
                new SubmittedFolder.Fetched(List.of("model", "table"), List.of(), List.of(), List.of()),
                folder.deliver(project, "job-1"));
    }

    @Test
    void aFetchAppendsTheNewLinesOfAWithheldLogUntilTheyHaveArrived() throws IOException {
        var folder = new SubmittedFolder(home);
        folder.fill(project);
        new SubmittedFolder.Withheld(List.of("run.log"), List.of(), "Agree", "Agree").saveIn(home);
        Path own = Files.writeString(project.resolve("run.log"), "old ");
        Files.writeString(home.resolve("files/run.log"), "1 ");

        assertEquals(List.of("run.log"), folder.deliver(project, "job-1").copied());
        Files.writeString(own, "old "); // as after a fetch that has failed
        assertEquals(List.of("run.log"), folder.deliver(project, "job-1").copied());
        assertTrue(folder.confirm());
        assertEquals(List.of(), folder.deliver(project, "job-1").copied());
        Files.writeString(home.resolve("files/run.log"), "1 2");
        assertEquals(List.of("run.log"), folder.deliver(project, "job-1").copied());
        assertEquals("old 1 2", Files.readString(own));
    }

    @Test
    void repeatedFetchesFollowTheJobAndDestroyNothingOfTheUser() throws IOException {
        for (String name : List.of("both", "user", "gone")) Files.writeString(project.resolve(name), "");
        var folder = new SubmittedFolder(home);
        folder.fill(project);
        for (String name : List.of("both", "user")) Files.writeString(project.resolve(name), "an edit");
        Files.delete(home.resolve("files/gone"));
        for (String text : List.of("1", "12")) {
            for (String name : List.of("both", "grüße")) Files.writeString(home.resolve("files/" + name), text);
            assertEquals(
                    new SubmittedFolder.Fetched(List.of("grüße"), List.of("both"), List.of("gone"), List.of()),
                    folder.deliver(project, "job-1"));
            for (String name : List.of("both.job-1", "grüße"))
                assertEquals(text, Files.readString(project.resolve(name)));
            for (String name : List.of("both", "user"))
                assertEquals("an edit", Files.readString(project.resolve(name)));
        }
    }
}
