package io.mobula.session;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The behaviour of the public API in every mode. A mode that differs overrides a method and gives the reason. */
@TestInstance(Lifecycle.PER_CLASS)
@Timeout(value = 60, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class MobulaContract
        implements ResultsContract,
                DependenciesContract,
                WaitingContract,
                CancellationContract,
                OptionsContract,
                SessionsContract,
                LoadContract,
                StreamContract,
                ManyResultsContract,
                MapContract,
                HelpersContract,
                ActorCallsContract,
                ActorLivesContract,
                ActorHandlesContract,
                ActorOptionsContract,
                KeysContract,
                NestedKeysContract,
                FailedSendsContract,
                KeyFaultsContract,
                KeyAdminContract,
                GroupsContract,
                RunStorageContract,
                QuotaContract {
    /** Shared by all tests, because a body may still read its gate after its test has ended. */
    @TempDir
    static Path folder;

    private Mobula mobula;

    /** The options for a new session. */
    abstract ConnectOptions options();

    /** Called before the first session is opened. */
    void startCluster() throws Exception {}

    /** Called after the last session is closed. */
    void stopCluster() throws Exception {}

    @BeforeAll
    void openSession() throws Exception {
        startCluster();
        mobula = another();
    }

    @AfterAll
    void closeSession() throws Exception {
        mobula.close();
        stopCluster();
    }

    @Override
    public Mobula mobula() {
        return mobula;
    }

    @Override
    public Mobula another() {
        return Mobula.connect(options().withDirectory(folder));
    }

    @Override
    public Mobula another(double quota) {
        return Mobula.connect(options().withQuota(quota));
    }

    @Override
    public Path folder() {
        return folder;
    }
}
