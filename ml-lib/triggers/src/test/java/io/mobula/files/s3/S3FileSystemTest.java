package io.mobula.files.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.FileSystemContract;
import io.mobula.files.Location;
import io.mobula.trigger.files.S3Access;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class S3FileSystemTest extends FileSystemContract {
    private final MemoryS3Server server;

    S3FileSystemTest() throws IOException {
        server = new MemoryS3Server();
    }

    @AfterEach
    void stop() {
        server.close();
        assertEquals(0, server.unfinishedUploads());
    }

    @Override
    protected FileSystem files() {
        return new S3FileSystem(new S3Access("us-east-1", server.endpoint(), "id", "key").server(name -> name, 1));
    }

    @Override
    protected Location folder() {
        return Location.of("s3://bucket/folder");
    }

    @Test
    void aNameCanBeAFileAndAFolderAndTheMarkOfAFolderIsNoFile() throws IOException {
        List<Location> both = List.of(write("a", "x"), write("a//b", "x"));
        write("a/", "");
        assertEquals(
                both,
                files().list(folder().resolve("a")).stream()
                        .map(FileEntry::location)
                        .toList());
        assertEquals(
                both,
                files().list(Location.of("s3://bucket")).stream()
                        .map(FileEntry::location)
                        .toList());
    }

    @Test
    void aBucketIsNotTakenForAFile() {
        assertThrows(IllegalArgumentException.class, () -> files().delete(Location.of("s3://bucket/")));
    }
}
