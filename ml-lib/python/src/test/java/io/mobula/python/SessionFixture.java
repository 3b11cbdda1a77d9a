package io.mobula.python;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Opens one session for all tests of a class. It is embedded, unless a subclass repeats the tests on a cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SessionFixture {
    protected Mobula mobula;
    protected Path home;

    protected Mobula connect() throws Exception {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @BeforeAll
    protected void openSession(@TempDir Path folder) throws Exception {
        home = folder;
        mobula = connect();
    }

    @AfterAll
    protected void closeSession() {
        mobula.close();
    }
}
