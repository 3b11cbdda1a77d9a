package io.mobula.ignore;

import static io.mobula.api.spi.IgnoreRules.Verdict.EXCLUDED;
import static io.mobula.api.spi.IgnoreRules.Verdict.NEEDS_CONSENT;
import static io.mobula.api.spi.IgnoreRules.Verdict.TRAVELS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Mobula adds to Git's lists. */
class FolderRulesTest extends Projects {
    private static Set<String> setOf(String names) {
        return Set.of(names.split(" ", -1));
    }

    @Test
    void secretsAndEditorsCopiesNeedConsentOutsideARepository() throws IOException {
        String secret = ".env .env.local lib/prod.env .envrc .netrc credentials.json .aws/config id_rsa Laptop.PEM"
                + " .env-prod .env_local .secrets .flaskenv .dvc/config.local lib/.dvc/config.local"
                + " .env~ ..env.swp .netrc.swp #credentials.json# pay.csv pay.csv~ pay.csv.bak .pay.csv.swo notes.txt.orig";
        String plain = ".gitignore .mobulaignore .env.example .env.local.template id_rsa.pub cacert.pem env.py main.py~"
                + " .env-example .env_sample .env-prod.template .dvc/config config.local";
        create("p", secret + " " + plain);
        write("p/.gitignore", "*.csv\n!.env");
        write("p/.mobulaignore", "notes.txt");
        assertEquals(setOf(secret), files("p", NEEDS_CONSENT));
        assertEquals(setOf(plain), files("p", TRAVELS));
    }

    @Test
    void aLinkThatLeavesTheProjectIsAsPrivateAsItsTarget() throws IOException, InterruptedException {
        create("away", ".env .ssh/config .aws/credentials plain.txt");
        create("other", "lib/o.txt lib/code.py");
        write("other/.gitignore", "*.txt");
        git("other", "init", "-q");
        create("repo", "private/deep/up.txt hidden.yml open.yml");
        write("repo/.gitignore", "private/\nhidden.yml");
        git("repo", "init", "-q");
        write("repo/app/.mobulaignore", "!/wanted");
        for (String link : List.of(
                "env away/.env",
                "ssh away/.ssh/config",
                "aws away/.aws",
                "plain away/plain.txt",
                "lib other/lib",
                "deep repo/private/deep",
                "hidden repo/hidden.yml",
                "open repo/open.yml",
                "wanted repo/private")) {
            String[] words = link.split(" ", -1);
            Files.createSymbolicLink(home.resolve("repo/app").resolve(words[0]), home.resolve(words[1]));
        }
        assertEquals(setOf(".mobulaignore plain lib/code.py open wanted/deep/up.txt"), files("repo/app", TRAVELS));
    }

    @Test
    void aTrackedSecretNeedsConsentToo() throws IOException, InterruptedException {
        create("p", ".env a.csv.old");
        write("p/.gitignore", "*.csv");
        git("p", "init", "-q");
        git("p", "add", ".");
        assertEquals(Set.of(".env"), files("p", NEEDS_CONSENT));
    }

    @Test
    void onlyALineWithItsNameSendsASecretOrAToolsFolder() throws IOException {
        create("p", "credentials.json .env .idea/a .vscode/a lib/a.json");
        write("p/lib/.gitignore", "*.json");
        write("p/.mobulaignore", "!*.json\n!*/\n!/.env\n!.vscode");
        assertEquals(Set.of("credentials.json"), files("p", NEEDS_CONSENT));
        assertEquals(Set.of(".idea"), files("p", EXCLUDED));
    }

    @Test
    void aTaggedCacheCountsAsIgnoredAndAnEnvironmentNeverTravels() throws IOException {
        create("p", "models/CACHEDIR.TAG models/tuned/weights env/CACHEDIR.TAG env/pyvenv.cfg");
        assertEquals(setOf("models/CACHEDIR.TAG models/tuned/weights"), files("p", NEEDS_CONSENT));
        write("p/.mobulaignore", "!/models/\n!/env/");
        assertEquals(setOf(".mobulaignore models/CACHEDIR.TAG models/tuned/weights"), files("p", TRAVELS));
    }

    @Test
    void aLinkToAProjectHasTheRulesOfItsRepository() throws IOException, InterruptedException {
        git("p", "init", "-q");
        write("p/.gitignore", "/ml/a");
        create("p/ml", "a b");
        Files.createSymbolicLink(home.resolve("link"), home.resolve("p/ml"));
        assertEquals(Set.of("b"), files("link", TRAVELS));
    }

    @Test
    void aDamagedIndexTracksNothing() throws IOException {
        write("p/.git/index", "DIRC\0\0\0\2\0\0\0\1short");
        write("p/.gitignore", "a");
        create("p", "a");
        assertEquals(Set.of("a"), files("p", NEEDS_CONSENT));
    }

    @Test
    void aByteOrderMarkAndTheLineEndsOfWindowsAreRead() throws IOException {
        create("p", "a b");
        write("p/.mobulaignore", "\uFEFFa\r\nb\r\n");
        assertEquals(Set.of("a", "b"), files("p", EXCLUDED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE", "ISO-8859-1"})
    void anotherEncodingIsRefused(String encoding) throws IOException {
        Path file = write("p/.mobulaignore", "");
        Files.writeString(file, encoding.startsWith("UTF") ? "a\r\n" : "é\n", Charset.forName(encoding));
        String message =
                assertThrows(IOException.class, () -> files("p", TRAVELS)).getMessage();
        assertTrue(message.startsWith(file + " is not in UTF-8"), message);
    }
}
