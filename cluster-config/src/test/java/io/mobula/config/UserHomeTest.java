package io.mobula.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserHomeTest {
    @TempDir
    private Path root;

    /** {@code test_connect.py} has these cases for Python. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            '',           home,    home
            home,         home,    home
            account,      home,    account
            account home, home,    account
            '',           missing, account
            """)
    void theFolderIsInHomeUnlessTheAccountHasOne(String existing, String home, String expected) throws IOException {
        for (String name : List.of("account", "home"))
            Files.createDirectories(root.resolve(name).resolve(existing.contains(name) ? ".mobula" : ""));
        assertEquals(
                root.resolve(expected).resolve(".mobula"),
                new UserHome(root.resolve("account"), root.resolve(home)).defaultMobulaFolder());
    }

    @Test
    void onlyAnAbsolutePathCountsAsHome() {
        Path account = Path.of(System.getProperty("user.home"));
        assertEquals(new UserHome(account, root), UserHome.of(Map.of("HOME", root.toString())));
        for (Map<String, String> environment :
                List.<Map<String, String>>of(Map.of(), Map.of("HOME", ""), Map.of("HOME", "a")))
            assertEquals(new UserHome(account, account), UserHome.of(environment));
    }

    @Test
    void mobulaDirComesFirstUnlessItIsEmpty() {
        assertEquals(root, UserHome.mobulaFolder(Map.of("MOBULA_DIR", root.toString())));
        assertEquals(UserHome.mobulaFolder(Map.of()), UserHome.mobulaFolder(Map.of("MOBULA_DIR", "")));
    }

    @Test
    void aNodeKeepsTheDataThatItHasInTheHomeOfItsAccount() throws IOException {
        var home = new UserHome(root.resolve("account"), Files.createDirectory(root.resolve("home")));
        var machine = new Machine(2, 8L << 30, "box", () -> "box", home, root);
        assertEquals(root.resolve("home/.mobula/node"), dataDir(machine));
        Path earlier = Files.createDirectories(root.resolve("account/.mobula/node"));
        assertEquals(earlier, dataDir(machine));
    }

    private static Path dataDir(Machine machine) {
        return ConfigLoader.load(ConfigSources.none(), machine).node().dataDir();
    }
}
