package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands refuse what they would otherwise ignore. */
class RefusalsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --fast                  | Unknown option --fast
            --full --long           | Cannot use --long after --full
            --part --full           | Cannot use --full after --part
            --full runtime          | Cannot use runtime after --full
            --ci                    | --ci needs the server of PostgreSQL
            -Dgroups=slow           | -Dgroups=slow has an effect only in ./mvnw test
            --jobs 0                | --jobs needs a number
            --changed --since       | --since needs a commit
            --full --since HEAD     | --since is for --changed
            --changed --since typo  | This clone has no commit typo
            --models typo           | No module with models is named typo
            --clients fuzz typo     | There is no test of a client typo
            --part monday           | There is no part monday
            --part                  | This folder has no commit
            """)
    void verifyRefusesWrongOptionsBeforeItRunsAnything(String words, String reason, @TempDir Path empty) {
        Checkout missing = new Checkout(empty.resolve("missing"));
        Failure refusal = assertThrows(Failure.class, () -> Verify.run(missing, List.of(words.split(" ", -1))));
        assertEquals(2, refusal.exitCode());
        assertTrue(refusal.getMessage().startsWith(reason), refusal.getMessage());
    }

    @Test
    void aJarWithoutALicenceFailsTheArchive() {
        String listed = "(MIT) Netty (io.netty:netty-codec-http2:4.2.1.Final - no url)";
        Licences.requireListed("netty-codec-http2-4.2.1.Final.jar", listed);
        Licences.requireListed("mobula-api-0.1.0.jar", listed);
        assertThrows(Failure.class, () -> Licences.requireListed("netty-codec-http2-4.2.2.Final.jar", listed));
    }
}
