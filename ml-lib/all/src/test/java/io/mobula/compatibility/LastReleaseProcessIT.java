package io.mobula.compatibility;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@Tag("upgrade")
@Tag("slow")
@EnabledIfSystemProperty(
        named = "tests.release",
        matches = ".+",
        disabledReason = "Run it with: mobula verify --part upgrade")
class LastReleaseProcessIT extends ReleaseUpgradeContract {
    LastReleaseProcessIT() {
        super(System.getProperty("tests.release"), Format.SCHEMAS);
    }
}
