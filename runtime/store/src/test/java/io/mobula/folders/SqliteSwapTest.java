package io.mobula.folders;

import static io.mobula.folders.DrawnChanges.connect;
import static io.mobula.folders.DrawnChanges.insert;
import static io.mobula.folders.DrawnChanges.query;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SQLite itself judges the files that a kill could leave. */
class SqliteSwapTest {
    @TempDir
    private Path base;

    private Path snapshotOf(Path main) throws IOException {
        Path copy = Files.copy(main, Files.createTempDirectory(base, "state").resolve(main.getFileName()));
        if (SqliteFiles.hasLog(main)) Files.copy(SqliteFiles.logOf(main), SqliteFiles.logOf(copy));
        return copy;
    }

    /** Returns the files after a checkpoint, and after further rows unless there are none. */
    private Path advance(Connection database, Path main, int rowsInLog) throws SQLException, IOException {
        for (int row = 0; row < 20; row++) insert(database, "x".repeat(900));
        var _ = query(database, "pragma wal_checkpoint(restart)"); // the old frames stay behind the new ones
        for (int row = 0; row < rowsInLog; row++) insert(database, "y".repeat(900));
        Path state = snapshotOf(main);
        if (rowsInLog == 0) Files.delete(SqliteFiles.logOf(state));
        return state;
    }

    @ParameterizedTest
    @CsvSource({"7, 9", "7, 0", "0, 9"})
    void afterEachRenameTheDatabaseHasTheOldRowsOrTheNewOnes(int inOldLog, int inNewLog) throws Exception {
        Path home;
        Path wanted;
        Path folder = Files.createDirectory(base.resolve("node"));
        try (Connection database = connect(folder, "wal")) {
            Path main = Path.of(
                    query(database, "select file from pragma_database_list").getFirst());
            home = advance(database, main, inOldLog);
            wanted = advance(database, main, inNewLog);
        }
        var states = new ArrayList<Path>();
        SqliteSwap.Replacer replacer = (place, draft) -> {
            Files.move(draft, place, REPLACE_EXISTING);
            states.add(snapshotOf(home));
        };
        Optional<Path> newLog = Optional.of(SqliteFiles.logOf(wanted)).filter(Files::exists);

        new SqliteSwap(home, base, replacer).prepare(wanted, newLog);
        if (newLog.isPresent()) replacer.replace(SqliteFiles.logOf(home), newLog.get());
        replacer.replace(home, wanted);

        List<Integer> allowed = List.of(20 + inOldLog, 40 + inOldLog + inNewLog);
        for (Path state : states)
            try (Connection database = connect(state.resolveSibling(""), "wal")) {
                assertEquals(List.of("ok"), query(database, "pragma integrity_check"));
                int rows = query(database, "select * from rows").size();
                assertTrue(allowed.contains(rows), rows + " rows after rename " + states.indexOf(state));
            }
    }
}
