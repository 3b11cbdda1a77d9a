package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_FILE_CHANGED;
import static io.mobula.data.TableException.Code.TABLE_OUTPUT_EXISTS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.AtomicFile;
import io.mobula.files.Disk;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.spi.StorageModule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

public class RemoteFilesTest extends FormatFixture {
    private static final String START = "folder://";

    /** Serves local files under URLs. */
    public record Storage() implements StorageModule, FileSystem {
        private static Location local(Location url) {
            return Location.of(url.toString().substring(START.length()));
        }

        private static FileEntry at(Location location, FileEntry file) {
            return new FileEntry(location, file.sizeBytes(), file.written(), file.version());
        }

        @Override
        public String scheme() {
            return "folder";
        }

        @Override
        public FileSystem files() {
            return this;
        }

        @Override
        public ArtifactStore store(String address) {
            return ArtifactStore.folder(local(Location.of(address)).path());
        }

        @Override
        public Optional<FileEntry> find(Location file) throws IOException {
            return Disk.USUAL.find(local(file)).map(found -> at(file, found));
        }

        @Override
        public List<FileEntry> list(Location location, int depth, Predicate<String> paths) throws IOException {
            return Disk.USUAL.list(local(location), depth, paths).stream()
                    .map(file -> at(Location.of(START + file.location()), file))
                    .toList();
        }

        @Override
        public Optional<InputStream> open(Location file) throws IOException {
            return Disk.USUAL.open(local(file));
        }

        @Override
        public Optional<InputStream> open(FileEntry file, long offset) throws IOException {
            return Disk.USUAL.open(at(local(file.location()), file), offset);
        }

        @Override
        public void write(Location file, AtomicFile.Content content) throws IOException {
            Disk.USUAL.write(local(file), content);
            // Another write to this folder ends while this one copies its parts.
            if (file.toString().contains("/raced/part-"))
                Files.deleteIfExists(local(file).path().resolveSibling("_INCOMPLETE"));
        }

        @Override
        public void delete(Location file) throws IOException {
            Disk.USUAL.delete(local(file));
        }
    }

    @Test
    void writesAndReadsEachFormat() {
        DataTable table = DataTable.csv(START + save("in.csv", "a,b\nx,1\ny,2\n"));
        String out = START + path("out");

        assertEquals(2, table.writeParquet(mobula, out));
        assertEquals("[[x, 1], [y, 2]]", text(DataTable.parquet(out)));
        assertFails(TABLE_OUTPUT_EXISTS, () -> table.writeJsonLines(mobula, out));
        assertEquals(2, table.writeJsonLines(mobula, out, IfExists.REPLACE));
        assertEquals("[[x, 1], [y, 2]]", text(DataTable.jsonLines(out)));
        assertEquals(
                "[[" + START + path("in.csv") + ", 12]]",
                text(DataTable.files(START + path("in.csv")).drop("bytes")));
    }

    @Test
    void aWriteThatMeetsAnotherOneFailsAndLeavesNoMixedTable() {
        DataTable table = DataTable.csv(save("in.csv", "a,b\nx,1\n"));
        String out = START + path("raced");

        assertFails(TABLE_OUTPUT_EXISTS, () -> table.writeParquet(mobula, out), "at the same time");
        assertFails(TABLE_FILE_CHANGED, () -> DataTable.parquet(out).count(mobula), "has not ended");
    }

    @Test
    void unfinishedWriteIsRefusedAndCanBeRepeated() {
        DataTable table = DataTable.csv(save("in.csv", "a,b\nx,1\n"));
        String out = START + path("out");
        assertEquals(1, table.writeCsv(mobula, out));
        save("out/_INCOMPLETE", "");

        assertFails(TABLE_FILE_CHANGED, () -> DataTable.csv(out).count(mobula), "has not ended");

        assertEquals(1, table.writeCsv(mobula, out));
        assertEquals("[[x, 1]]", text(DataTable.csv(out)));
    }
}
