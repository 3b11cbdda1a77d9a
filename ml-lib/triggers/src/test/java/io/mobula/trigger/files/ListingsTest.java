package io.mobula.trigger.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.rule.RetryAfter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            **/*.csv         | a.csv b/a.csv b/c/a.csv | a.txt .a.csv .b/a.csv
            2026/**/*.csv    | 2026/a.csv 2026/3/a.csv | 2026a.csv x/2026/a.csv
            2026/**.{csv,js} | 2026/a.js 2026/3/a.csv  | 2026/a.json
            ./*.csv          | a.csv                   | b/a.csv
            /sales-*         | sales-1                 | b/sales-1
            */[!a-c]?.csv    | x/d1.csv x/ü😀.csv      | x/b1.csv x//1.csv
            zü*              | zürich zu\u0308rich     | zurich
            (a)+,}\\*[&^-]   | (a)+,}*^ (a)+,}*-       | a,}*^ (a)+,}x^
            .done            | .done b/.done           | .b/.done
            """)
    void aPatternSelectsThesePaths(String pattern, String matching, String others) {
        var filter = new FileFilter(pattern);
        for (String path : matching.split(" ", -1)) assertTrue(filter.matches(path), path);
        assertEquals(
                List.of(),
                Stream.of(others.split(" ", -1)).filter(filter::matches).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[a", "{a,b", "a\\", "[z-a]", "[]"})
    void aBrokenPatternIsRefused(String pattern) {
        assertThrows(IllegalArgumentException.class, () -> new FileFilter(pattern));
    }

    private static List<String> addresses(Listing listing) {
        return listing.files().stream().map(ListedFile::address).toList();
    }

    @Test
    void aLocationInS3IsAFolderOrOneObject(@TempDir Path folder) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String prefix = exchange.getRequestURI().getQuery().replaceFirst(".*prefix=([^&]*).*", "$1");
            byte[] page = Stream.of("in/2026/b.csv", "in/a.csv", "invoices/c.csv", "sales-1.csv")
                    .filter(key -> key.startsWith(prefix))
                    .map(
                            "<Contents><Key>%s</Key><Size>1</Size><LastModified>2026-01-01T00:00:00Z</LastModified></Contents>"
                                    ::formatted)
                    .collect(joining("", "<ListBucketResult>", "</ListBucketResult>"))
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        server.start();
        var access = new S3Access(
                "us-east-1", "http://localhost:" + server.getAddress().getPort(), "", "");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            var all = new FileFilter("**");
            var in = new S3Listing("s3://box/in", access);
            assertEquals(
                    List.of("s3://box/in/2026/b.csv", "s3://box/in/a.csv"), addresses(in.list(all, mobula.secrets())));
            assertEquals(
                    List.of("s3://box/in/2026/b.csv"),
                    addresses(in.list(new FileFilter("2026/*.csv"), mobula.secrets())));
            assertEquals(
                    List.of("s3://box/in/a.csv"),
                    addresses(new S3Listing("s3://box/in/a.csv", access).list(all, mobula.secrets())));
            assertEquals(
                    new Listing(List.of(), Optional.empty()),
                    new S3Listing("s3://box/inv", access).list(all, mobula.secrets()));
            String problem = new S3Listing("s3://box/sales-", access)
                    .list(all, mobula.secrets())
                    .problem()
                    .orElseThrow();
            assertTrue(problem.contains("the pattern /sales-*"), problem);
        } finally {
            server.stop(0);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aNameThatIsNotUtf8IsAProblemAndNoFile(@TempDir Path folder) throws IOException {
        Files.createFile(Path.of(URI.create(folder.toUri() + "caf%E9.csv")));
        Path valid = Files.createFile(Path.of(URI.create(folder.toUri() + "a%EF%BF%BD.csv")));

        Listing listing = FolderListing.of(folder.toString(), new FileFilter("*.csv"), OptionalLong.empty());

        assertEquals(List.of(PathText.of(valid)), addresses(listing));
        String problem = listing.problem().orElseThrow();
        assertTrue(problem.contains("/caf%E9.csv is left out"), problem);
    }

    /** Prints the files of an inner folder whose name is not ASCII. */
    static final class Lister {
        private Lister() {}

        public static void main(String[] arguments) throws IOException {
            Listing listing = FolderListing.of(arguments[0] + "/für", new FileFilter("zü*.csv"), OptionalLong.empty());
            System.out.write(addresses(listing).toString().getBytes(UTF_8));
            System.out.flush();
        }
    }

    @Test
    void namesAreWholeUnderALocaleWithOnlyAscii(@TempDir Path folder) throws IOException, InterruptedException {
        Path inner = Files.createDirectories(PathText.path(folder + "/für/größe"));
        Files.createFile(PathText.path(PathText.of(inner) + "/zürich 5%+.csv"));
        var lister = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Lister.class.getName(),
                        folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        lister.environment().put("LC_ALL", "C");
        Process process = lister.start();
        assertEquals(
                "[" + folder + "/für/größe/zürich 5%+.csv]",
                new String(process.getInputStream().readAllBytes(), UTF_8));
        assertEquals(0, process.waitFor());
    }

    @Test
    void aBucketThatIsBusyNamesItsPause(@TempDir Path folder) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    exchange.getResponseHeaders().set("Retry-After", "90");
                    exchange.sendResponseHeaders(503, -1);
                    exchange.close();
                });
        server.start();
        var access = new S3Access(
                "us-east-1", "http://localhost:" + server.getAddress().getPort(), "", "");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            var busy = assertThrows(
                    IOException.class,
                    () -> new S3Listing("s3://box/in", access).list(new FileFilter("**"), mobula.secrets()));
            assertEquals(Duration.ofSeconds(90), RetryAfter.of(busy));
        } finally {
            server.stop(0);
        }
    }
}
