package io.mobula.config;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates the table of settings in {@code docs/configuration.md} from {@code reference.conf}. */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("../docs/configuration.md");
    private static final String HEAD = "| setting | default | meaning |\n|---|---|---|\n";

    @Test
    void thePageHasEachSettingWithItsDefaultAndComment() throws IOException {
        String page = Files.readString(PAGE);
        int start = page.indexOf(HEAD);
        String generated = page.substring(0, start) + HEAD + rows() + page.substring(page.indexOf("\n\n", start));

        if (Boolean.getBoolean("tests.pages.write")) Files.writeString(PAGE, generated);
        assertIterableEquals(
                generated.lines().toList(),
                Files.readAllLines(PAGE),
                "Edit reference.conf, and run this test with -Dtests.pages.write=true");
    }

    private static String rows() {
        var settings = new TreeMap<String, ConfigValue>();
        var config = ConfigFactory.parseURL(ConfigurationPageTest.class.getResource("reference.conf"));
        KnownSettings.leaves(config.getConfig("mobula").root(), "", settings::put);
        return settings.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        setting -> setting.getValue().origin().lineNumber()))
                .map(setting -> row(setting.getKey(), setting.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private static String row(String key, ConfigValue value) {
        String meaning = value.origin().comments().stream().map(String::strip).collect(Collectors.joining(" "));
        assertFalse(meaning.isEmpty(), key + " has no comment");
        String shown = value.unwrapped().toString();
        return "| `%s` | %s | %s |"
                .formatted(key, shown.isEmpty() ? "empty" : "`" + shown + "`", meaning.replace("|", "\\|"));
    }
}
