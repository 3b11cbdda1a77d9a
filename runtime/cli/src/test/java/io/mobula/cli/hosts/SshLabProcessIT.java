package io.mobula.cli.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks from inside the hosts that they have nothing of the laptop. The host a is bare, and b has a Python. */
class SshLabProcessIT {
    @AutoClose
    private static SshLab lab;

    @BeforeAll
    static void start() throws IOException {
        lab = SshLab.start("a", "b");
        lab.installPython("b");
    }

    @Test
    void notEvenTheRootOfAHostSeesTheLaptopsFiles(@TempDir Path temporary) throws IOException {
        lab.save("project/laptop.csv", "1,2");
        lab.succeeds("touch /dev/shm/laptop.csv " + temporary + "/laptop.csv");

        for (String path : List.of("$PRODUCT", "$HOME", "$HOME/project", "$JAVA_HOME", temporary.toString())) {
            lab.succeeds("test -d " + path);
            lab.fails("on b ls " + path, "No such file");
        }
        assertEquals("", find("b", "laptop.csv", "pom.xml", "id_ed25519"));
    }

    @Test
    void hostsShareNoFiles() throws IOException {
        lab.succeedsOn("a", "touch of-a /tmp/of-a /dev/shm/of-a");

        assertEquals("/dev/shm/of-a\n/home/ada/of-a\n/tmp/of-a\n", find("a", "of-a"));
        assertEquals("", find("b", "of-a"));
    }

    @Test
    void aBareHostHasNoJavaAndNoPython() throws IOException {
        assertEquals("", find("a", "java", "libjvm*", "*.jar", "*python*", "*.py", "uv", "bash"));
    }

    @Test
    void thePythonOfAHostHasOnlyTheStandardLibrary() throws IOException {
        lab.succeedsOn("b", "python3 -c 'import ctypes, lzma, sqlite3, ssl'");

        lab.succeeds("python3 -c 'import mobula'");
        lab.fails("on b python3 -c 'import mobula'", "No module named 'mobula'");
        assertEquals("", find("b", "*-packages", "*.pth", "cloudpickle", "pip", "uv"));
    }

    @Test
    void aHostHasOnlyTheVariablesOfALogin() throws IOException {
        String names = lab.succeeds("TOKEN=1 TZ=Asia/Tokyo LANG=C.UTF-8 ssh b env | cut -d = -f 1 | sort | xargs");

        assertEquals("HOME LOGNAME MAIL PATH PWD SHELL SSH_CLIENT SSH_CONNECTION USER\n", names);
        assertEquals("/home/ada /usr/bin\n", lab.succeedsOn("b", "echo $HOME $PATH"));
        assertEquals("PATH=/usr/bin\n", lab.succeeds("on b env"));
    }

    @Test
    void aHostHasNoRouteAndNoSettingsForAPackageIndex() throws IOException {
        lab.save(".config/pip/pip.conf", "[global]\nindex-url = https://index.invalid/simple\n");
        lab.save(".config/uv/uv.toml", "index-url = 'https://index.invalid/simple'\n");

        assertEquals("", find("b", "pip.conf", "uv.toml", ".condarc", "resolv.conf"));
        String routes = "(ip -4 route; ip -6 route) | cut -d ' ' -f 1 | grep -v -e ^fe80: -e ^multicast";
        assertEquals("10.78.0.0/24\n", lab.succeedsOn("b", routes));
        assertEquals("10.78.0.0/24\n", lab.succeeds(routes), "The laptop could be a gateway");
    }

    @Test
    void aHostHasItsOwnProcessesAndIdentity() throws IOException {
        assertFalse(lab.succeedsOn("a", "ps -o comm", "sshd").contains("bash"));
        assertEquals("a\n", lab.succeedsOn("a", "hostname"));
        String bootId = "cat /proc/sys/kernel/random/boot_id";
        assertNotEquals(lab.succeeds(bootId), lab.succeedsOn("a", bootId));
        assertNotEquals(lab.succeedsOn("a", bootId), lab.succeedsOn("b", bootId));
    }

    @Test
    void aTimeoutEndsTheLabAndDeletesItsFiles() throws IOException {
        try (var other = SshLab.start("a")) {
            Path folder = Path.of(other.succeeds("printf %s $LAB"));
            assertTrue(Files.exists(folder));

            Thread.currentThread().interrupt();
            assertThrows(AssertionError.class, () -> other.succeedsOn("a", "sleep 1000"));

            assertTrue(Thread.interrupted());
            assertFalse(Files.exists(folder));
        }
    }

    /** Searches all folders of a host as its root, and returns the sorted paths that have one of these names. */
    private static String find(String host, String... names) throws IOException {
        return lab.succeeds("on %s find / -path /proc -prune -o -path /sys -prune -o \\( -name '%s' \\) -print | sort"
                .formatted(host, String.join("' -o -name '", names)));
    }
}
