package io.mobula.folders;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.mobula.system.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The things that drawn programs do to a folder. */
final class DrawnChanges {
    static final List<String> NAMES = List.of("a", "b", "a b", "a.txt");
    static final List<String> JOURNAL_MODES = List.of("delete", "wal");

    /** Most other steps need a file or a folder, so those two come more often. */
    private static final List<Kind> KINDS = Stream.concat(
                    Stream.of(Kind.values()), Stream.of(Kind.WRITE, Kind.MAKE_FOLDER, Kind.MAKE_FOLDER))
            .toList();

    private DrawnChanges() {}

    enum Kind {
        WRITE,
        APPEND,
        SAVE_ATOMICALLY,
        WRITE_THROUGH_MAP,
        INSERT_ROW,
        MAKE_FOLDER,
        MOVE,
        DELETE,
        EMPTY_FOLDER,
        SET_MODE,
        LINK
    }

    /** @param number chooses the bytes, the mode or the database */
    record Step(Kind kind, String path, String other, int number) {
        static Step draw(Random random) {
            return new Step(
                    KINDS.get(random.nextInt(KINDS.size())), drawPath(random), drawPath(random), random.nextInt(3));
        }

        /** False if the step is impossible in this folder. */
        boolean tryIn(Path root) {
            try {
                run(root, root.resolve(path), number + "\n");
                return true;
            } catch (IOException | UncheckedIOException impossibleHere) {
                return false;
            }
        }

        private void run(Path root, Path place, String line) throws IOException {
            switch (kind) {
                case WRITE -> Files.writeString(place, line);
                case APPEND -> Files.writeString(place, line, CREATE, APPEND);
                case SAVE_ATOMICALLY -> {
                    for (int epoch = 0; epoch <= number; epoch++) saveAtomically(root, place, epoch + line);
                }
                case WRITE_THROUGH_MAP -> {
                    try (var arena = Arena.ofConfined();
                            var file = FileChannel.open(place, READ, WRITE)) {
                        file.map(FileChannel.MapMode.READ_WRITE, 0, 1, arena).fill((byte) ('x' + number));
                    }
                }
                case INSERT_ROW -> insertRow(root, JOURNAL_MODES.get(number % 2), path);
                case MAKE_FOLDER -> Files.createDirectories(place);
                case MOVE -> Files.move(place, root.resolve(other), ATOMIC_MOVE);
                case DELETE -> FileTrees.delete(place);
                case EMPTY_FOLDER -> {
                    FileTrees.delete(place);
                    Files.createDirectory(place);
                }
                case SET_MODE ->
                    Files.setAttribute(
                            place,
                            "unix:mode",
                            List.of(0755, 0700, Files.isDirectory(place) ? 0750 : 0600)
                                    .get(number));
                case LINK -> Files.createSymbolicLink(place, Path.of(other).getFileName());
            }
        }
    }

    private static String drawPath(Random random) {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        return random.nextInt(5) < 2 ? name + "/" + drawPath(random) : name;
    }

    static List<Step> drawSteps(Random random) {
        return Stream.generate(() -> Step.draw(random)).limit(random.nextInt(6)).toList();
    }

    private static void saveAtomically(Path root, Path place, String text) throws IOException {
        Path draft = Files.writeString(root.resolve("draft"), text);
        try {
            Files.move(draft, place, ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static void insertRow(Path root, String mode, String row) {
        try (Connection database = connect(root, mode)) {
            insert(database, row);
        } catch (SQLException failure) {
            throw new AssertionError(failure);
        }
    }

    /** Opens the folder's database with this journal mode. */
    static Connection connect(Path root, String mode) throws SQLException {
        Connection database = DriverManager.getConnection("jdbc:sqlite:" + root.resolve(mode + ".db"));
        try (Statement statement = database.createStatement()) {
            statement.execute("pragma synchronous = off");
            statement.execute("pragma journal_mode = " + mode);
        }
        try (Statement statement = database.createStatement()) {
            statement.execute("create table if not exists rows (text)");
        }
        return database;
    }

    static void insert(Connection database, String row) throws SQLException {
        try (var insert = database.prepareStatement("insert into rows values (?)")) {
            insert.setString(1, row);
            insert.execute();
        }
    }

    static List<String> query(Connection database, String sql) throws SQLException {
        var rows = new ArrayList<String>();
        try (Statement statement = database.createStatement();
                var found = statement.executeQuery(sql)) {
            while (found.next()) rows.add(found.getString(1));
        }
        return rows;
    }

    /** The mode and the content of each path, without Git's own folder. */
    static Map<String, String> stateOf(Path folder) throws IOException {
        var state = new TreeMap<>(SmallCluster.contents(folder));
        state.keySet().removeIf(path -> Path.of(path).startsWith(".git"));
        for (var entry : state.entrySet()) {
            int mode = (Integer) Files.getAttribute(folder.resolve(entry.getKey()), "unix:mode", NOFOLLOW_LINKS);
            String content = entry.getValue();
            entry.setValue("%o %s".formatted(mode, content.length() > 100 ? content.hashCode() : content));
        }
        return state;
    }
}
