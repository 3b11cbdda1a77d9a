package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mobula.python.PythonException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real uv against an index on the loopback address, which wants a login, or a token in the address. */
@Timeout(120)
class PrivateIndexTest extends ProjectFolders {
    private static final String PASSWORD = "only-for-this-test";
    private static final String WHEEL = "shop-1.0-py3-none-any.whl";

    private final Map<String, String> variables = new HashMap<>(System.getenv());
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> progress = new CopyOnWriteArrayList<>();
    private HttpServer index;

    @BeforeEach
    void startIndex() throws IOException {
        variables.keySet().removeIf(name -> name.matches("UV_.*|(?i).*_proxy"));
        variables.putAll(Map.of("UV_NO_CACHE", "1", "UV_HTTP_RETRIES", "0", "LOGIN", PASSWORD, "SHOP_TOKEN", PASSWORD));
        variables.put("XDG_CONFIG_HOME", folder.toString());
        variables.put("XDG_CONFIG_DIRS", folder.toString());
        index = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        byte[] wheel = wheel();
        index.createContext("/", exchange -> answer(exchange, wheel));
        index.start();
    }

    @AfterEach
    void stopIndex() {
        index.stop(0);
    }

    private static byte[] wheel() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var file : Map.of(
                            "shop.py", "",
                            "shop-1.0.dist-info/METADATA", "Metadata-Version: 2.1\nName: shop\nVersion: 1.0\n",
                            "shop-1.0.dist-info/WHEEL",
                                    "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
                            "shop-1.0.dist-info/RECORD", "")
                    .entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private void answer(HttpExchange exchange, byte[] wheel) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            requests.add(path);
            String login = "Basic " + Base64.getEncoder().encodeToString(("ci:" + PASSWORD).getBytes(UTF_8));
            boolean isAllowed = login.equals(exchange.getRequestHeaders().getFirst("Authorization"))
                    || exchange.getRequestURI().toString().contains(PASSWORD);
            boolean isWheel = path.endsWith(WHEEL);
            int status = !isAllowed ? 401 : isWheel || path.endsWith("/shop/") ? 200 : 404;
            byte[] body = isWheel
                    ? wheel
                    : "<a href='../../files/%1$s'>%1$s</a>".formatted(WHEEL).getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", isWheel ? "application/zip" : "text/html");
            boolean hasBody = status == 200 && exchange.getRequestMethod().equals("GET");
            exchange.sendResponseHeaders(status, hasBody ? body.length : -1);
            if (hasBody) exchange.getResponseBody().write(body);
        }
    }

    private String filled(String text) {
        return text.replace("HOST", "127.0.0.1:" + index.getAddress().getPort())
                .replace("WHEEL", WHEEL)
                .replace("PASSWORD", PASSWORD)
                .replace(" // ", "\n");
    }

    private PackedProject pack() {
        return PackedProject.of(folder.resolve("ml"), Optional.empty(), Set.of(), variables);
    }

    private Launch prepare(PackedProject project) throws Exception {
        return project.prepare(new NodeCache(folder.resolve("node"), variables, progress::add));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "requirements.txt | --index-url http://ci:${LOGIN}@HOST/simple // shop |",
                "requirements.txt | --no-index // shop @ http://ci:${LOGIN}@HOST/files/WHEEL |",
                "requirements.txt | --no-index // shop @ http://HOST/files/WHEEL?key=${LOGIN} |",
                "requirements.txt | --index-url http://HOST/${SHOP_TOKEN}/simple // shop |",
                "requirements.txt | -r more/index.txt // shop |",
                "requirements.txt | shop | http://ci:PASSWORD@HOST/simple",
                "job.py | # /// script // # dependencies = ['shop'] // # /// | http://ci:PASSWORD@HOST/simple",
                "pyproject.toml | [project] // name = 'ml' // version = '1' // dependencies = ['shop']"
                        + " // [[tool.uv.index]] // name = 'corp' // url = 'http://HOST/simple' // default = true |"
            })
    void aNodeInstallsThePackageAndNothingStoresThePassword(String file, String text, String defaultIndex)
            throws Exception {
        write("ml/" + file, filled(text));
        write("ml/more/index.txt", filled("--index-url http://ci:${LOGIN}@HOST/simple"));
        if (defaultIndex != null) variables.put("UV_DEFAULT_INDEX", filled(defaultIndex));
        if (file.endsWith(".toml"))
            variables.putAll(Map.of("UV_INDEX_CORP_USERNAME", "ci", "UV_INDEX_CORP_PASSWORD", PASSWORD));

        PackedProject project = pack();
        assertFalse(
                project.lock().orElseThrow().contains(PASSWORD), project.lock().orElseThrow());
        String python = prepare(project).interpreter().toString();

        assertEquals(0, new ProcessBuilder(python, "-c", "import shop").start().waitFor());
        assertFalse(progress.toString().contains(PASSWORD));
        try (Stream<Path> files = Files.walk(folder.resolve("node"))) {
            for (Path one : files.filter(path -> !Files.isSymbolicLink(path) && Files.isRegularFile(path))
                    .toList()) assertFalse(Files.readString(one, ISO_8859_1).contains(PASSWORD), one.toString());
        }
    }

    @Test
    void aNodeWithoutTheVariableNamesIt() throws IOException {
        write("ml/requirements.txt", filled("--index-url http://ci:${LOGIN}@HOST/simple // shop"));
        PackedProject project = pack();
        variables.remove("LOGIN");

        assertRefused(() -> prepare(project), "no value here: LOGIN", "mobula secret set");
        assertRefused(this::pack, "no value here: LOGIN");
    }

    @Test
    void aVariableThatIsNoSecretNeedsNoValueOnTheNodes() throws IOException {
        variables.put("RELEASE", "1.0");
        write("ml/requirements.txt", filled("shop @ http://ci:${LOGIN}@HOST/files/shop-${RELEASE}-py3-none-any.whl"));

        assertTrue(pack().lock().orElseThrow().contains(filled("\"http://HOST/files/WHEEL\"")));
    }

    @Test
    void aFailureDoesNotShowTheToken() throws IOException {
        write("ml/requirements.txt", filled("gone @ http://HOST/${SHOP_TOKEN}/gone-1.0-py3-none-any.whl"));

        String message = assertThrows(PythonException.class, this::pack).getMessage();
        assertTrue(message.contains("${SHOP_TOKEN}") && !message.contains(PASSWORD), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "requirements.txt | mobula // shop",
                "requirements.txt | mobula==1 // mobula-part-java==1 // mobula_part_caches==1 // shop",
                "requirements.txt | Mobula[all] >= 1 # ours // mobula==1 \\ //   --hash=sha256:00 // shop",
                "pyproject.toml | [project] // name = 'ml' // version = '1' // dependencies = ['mobula>=1', 'shop']",
                "job.py | # /// script // # dependencies = [ // #   \"shop\", // #   \"mobula\", // # ] // # ///"
            })
    void noIndexIsAskedForMobula(String file, String text) throws IOException {
        variables.put("UV_DEFAULT_INDEX", filled("http://ci:PASSWORD@HOST/simple"));
        write("ml/" + file, filled(text));

        assertTrue(pack().lock().orElseThrow().contains("name = \"shop\""));
        assertFalse(requests.toString().contains("mobula"), requests.toString());
    }

    @Test
    void thePartsOfMobulaAreFoundInALock() {
        String lock = Stream.of("mobula", "mobula-extras", "mobula-part-java")
                .map("[[package]]\nname = \"%s\"\nversion = \"1\"\nsource = { registry = \"wheels\" }\n"::formatted)
                .collect(Collectors.joining());
        assertEquals(List.of("mobula", "mobula-part-java"), OwnPackage.namesIn("uv.lock", lock));
    }

    @Test
    void otherPackagesThatBeginWithMobulaStay() {
        String list = "mobula-extras\nmobulator==1\nmobula @ file:///wheels/mobula.whl\n";
        assertEquals(list, OwnPackage.outOfList(list));
        String toml = "name = \"mobula\"\ndependencies = [\"mobula-extras\", \"mobula @ file:///a.whl\"]";
        assertEquals(toml, OwnPackage.outOfToml("pyproject.toml", toml));
    }
}
