package io.mobula.compatibility;

import io.mobula.errors.CodedExceptionTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Upgrades from {@code f9ca2fbd}. Its records have no schemas, so nodes translate theirs for its programs. */
@Tag("slow")
@EnabledIfSystemProperty(
        named = "tests.release.third",
        matches = ".+",
        disabledReason = "Run it with: mobula verify --part pipelines")
class ThirdReleaseProcessIT extends ReleaseUpgradeContract {
    private static final String JARS = System.getProperty("tests.release.third");

    ThirdReleaseProcessIT() {
        super(JARS, Format.EARLIER);
    }

    @Test
    void bothReleasesReadEachOthersExceptions() throws Exception {
        new CodedExceptionTest().assertExchangedWith(JARS);
    }
}
