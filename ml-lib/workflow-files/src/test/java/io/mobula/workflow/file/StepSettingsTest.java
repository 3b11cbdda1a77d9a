package io.mobula.workflow.file;

import static io.mobula.workflow.file.StepSetting.Type.INTEGER;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A kind of a user gets the forms and rules that Mobula's own kinds have. */
class StepSettingsTest extends RunningFileTests {
    private static final String VALID = "post: 1h30m, to: a, items: {name: b}";

    private static final String SOURCE = """
            import static io.mobula.workflow.file.StepSetting.*;
            import static io.mobula.workflow.file.StepSetting.Type.*;
            import io.mobula.workflow.file.*;
            import java.util.List;

            public final class Ship implements StepKind {
                public StepSetting schema() {
                    return group("ship", "Ships items.",
                            of("post", DURATION, "The time by post."),
                            of("courier", DURATION, "The time by courier."),
                            of("to", TEXT, "An address.").example("Main Street"),
                            group("box", "A box.", of("number", INTEGER, "Its number.")).or(INTEGER).insteadOf("to"),
                            of("floor", INTEGER, "Only an address has one.").literal().needs("to"),
                            choice("speed", List.of("slow", "fast"), "Default: slow.").optional(),
                            of("volume", SIZE, "Its data.").optional(),
                            of("tags", SCALAR, "Free labels.").map().optional(),
                            group("items", "The goods.", of("name", TEXT, "Its name.")).example("{name: pen}").list())
                        .oneOf("post", "courier");
                }

                public Object run(StepValues values) {
                    return values.duration(values.oneOf("post", "courier"))
                            + " " + (values.has("to") ? values.text("to") + values.integer("floor") : values.text("box"))
                            + " " + values.text("speed")
                            + " " + values.integer("volume")
                            + " " + values.group("tags").value("a")
                            + " " + values.groups("items").stream().map(item -> item.text("name")).toList();
                }
            }
            """;

    @TempDir
    private static Path classes;

    @BeforeAll
    static void compileTheKind() throws IOException {
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(StepKind.class.getName()), "Ship");
        Path source = Files.writeString(classes.resolve("Ship.java"), SOURCE);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()));
    }

    private Printed ship(String action, String settings) {
        return command(
                this::mobula,
                action,
                write("w.yaml", "name: job\nclass-path: " + classes + "\nsteps:\n  a: {ship: {" + settings + "}}"));
    }

    private String output(String action, String settings) {
        Printed printed = ship(action, settings);
        assertEquals(0, printed.exitCode(), printed::err);
        return printed.out().strip();
    }

    @Test
    void theKindGetsTheValuesOfEachForm() {
        String rest = ", speed: fast, volume: 1MiB, tags: {a: '${{ 1 + 2 }}'}, items: ";
        assertEquals(
                "PT1H30M a2 fast 1048576 3 [b, job-1]",
                output("run", "post: 1h30m, to: a, floor: 2" + rest + "[{name: b}, {name: '${{ run.id }}'}]"));
        assertEquals("PT1S 7 fast 1048576 3 [b]", output("run", "courier: 1s, box: 7" + rest + "{name: b}"));
    }

    @Test
    void aChangedDurationOrSizeMakesANewVersion() {
        String first = output("lint", VALID + ", volume: 1MiB");
        assertNotEquals(first, output("lint", VALID + ", volume: 2MiB"));
        assertNotEquals(first, output("lint", VALID.replace("30m", "31m") + ", volume: 1MiB"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            post: 5, to: a, items: [] → 4:20: expected a time such as
            to: a, items: [] → 4:7: "ship" needs exactly one of the keys post, courier
            post: 1s, courier: 1s, to: a, items: [] → 4:7: "ship" needs exactly one of the keys post, courier
            post: 1s, items: [] → 4:13: "to" is missing. Give "to: Main Street" or "box"
            post: 1s, to: a, box: 1, items: [] → 4:36: give either "to" or "box"
            post: 1s, box: {}, items: [] → 4:29: "number" is missing
            post: 1s, box: a, items: [] → 4:29: this must be a number
            post: 1s, box: 1, floor: 1, items: [] → 4:39: "floor" needs "to: Main Street". Only an address has one
            post: 1s, to: a, floor: "${{ 1 }}", items: [] → 4:38: expected a whole number
            post: 1s, to: a, speed: fats, items: [] → 4:38: "fats" is unknown here. Did you mean "fast"?
            post: 1s, to: a, tags: {a: [1]}, items: [] → 4:41: expected a single value
            post: 1s, to: a, items: [pen] → 4:39: expected keys with values, as in {name: pen}. The goods
            """)
    void lintFindsEachMistakeOnce(String settings, String message) {
        List<String> mistakes = ship("lint", settings)
                .err()
                .lines()
                .filter(line -> line.contains("w.yaml:"))
                .toList();
        assertEquals(1, mistakes.size(), mistakes::toString);
        assertContains(message, mistakes.getFirst());
    }

    @Test
    void aRuleThatCannotHoldIsRefused() {
        StepSetting text = StepSetting.of("a", TEXT, "A text.");
        assertThrows(IllegalArgumentException.class, () -> StepSetting.group("g", "", text.needs("b")));
        assertThrows(
                IllegalArgumentException.class,
                () -> StepSetting.group("g", "", text).oneOf("a", "b"));
        assertThrows(IllegalArgumentException.class, () -> text.or(INTEGER));
        assertThrows(IllegalArgumentException.class, () -> text.list().literal());
    }
}
