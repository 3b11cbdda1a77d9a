package io.mobula.run.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

class ActionsTest {
    @Command(footer = "Example: mobula notes add milk")
    record NoteActions(Console console) {
        @Command(name = "list", description = "List the notes.")
        void list(@Option(names = "--json") boolean json) {
            console.print("list " + json + " " + console.isLocal());
        }

        @Command(name = "add", description = "Add a note.")
        int add(
                @Parameters(paramLabel = "TEXT") String text,
                @Option(names = "--key", paramLabel = "KEY", description = "Add it only once.") Optional<String> key) {
            console.print(
                    "add " + text + " " + key.map(value -> "<" + value + ">").orElse("-"));
            return 3;
        }
    }

    private static final class Notes implements CommandProvider {
        private final Actions<?> actions = Actions.ofJournal(this, NoteActions.class, NoteActions::new);

        @Override
        public String name() {
            return "notes";
        }

        @Override
        public String summary() {
            return "Keep notes.";
        }

        @Override
        public List<String> usage() {
            return actions.usage();
        }

        @Override
        public int run(List<String> arguments, Terminal terminal) {
            return actions.run(arguments, terminal);
        }
    }

    private record NoCluster(PrintWriter out, PrintWriter err) implements CommandProvider.Terminal {
        @Override
        public void table(List<String> titles, List<List<String>> rows) {}

        @Override
        public Mobula mobula() {
            throw new AssertionError("No action connects");
        }
    }

    private final StringWriter printed = new StringWriter();

    private static List<String> words(String line) {
        return line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
    }

    private int run(String line) {
        return new Notes().run(words(line), new NoCluster(new PrintWriter(printed), new PrintWriter(printed)));
    }

    private static String help(String line) {
        return new Notes()
                .actions
                .help(new CommandProvider.HelpRequest(words(line), 80, false))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                          | list false false
            --json --local --json       | list true true
            --json list                 | list true false
            add list                    | add list -
            --key list add a            | add a <list>
            --key=add add --local a     | add a <add>
            add a --key 1 --key 1       | add a <1>
            list --local=false          | list false false
            add a --key=b=c             | add a <b=c>
            add a --key=                | add a <>
            add a --key --other         | add a <--other>
            add -5 --key -x             | add -5 <-x>
            add -key                    | add -key -
            add - --key @pom.xml        | add - <@pom.xml>
            add @pom.xml                | add @pom.xml -
            add "a" --key "b"           | add "a" <"b">
            add ${user.dir} --key ${a}  | add ${user.dir} <${a}>
            add _NULL_ --key _NULL_     | add _NULL_ <_NULL_>
            """)
    void optionsStandAnywhereAndValuesArriveUnchanged(String line, String expected) {
        assertEquals(expected.startsWith("add") ? 3 : 0, run(line));
        assertEquals(expected, printed.toString().strip());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            lsit              | Unknown action: 'lsit'. Did you mean list?
            zzz               | Actions: add, list
            add               | Missing required parameter: 'TEXT'
            add a b           | Unknown argument: 'b'
            add a --key       | for option '--key'
            add a --key --local | for option '--key' but found '--local'
            add --kye k a     | Unknown argument: '--kye'. Did you mean --key?
            --adress h add a  | Unknown argument: '--adress'. Did you mean --address?
            add a --json      | Usage: mobula notes add [--local] [--key=KEY] TEXT
            --key k           | Unknown argument: '--key'
            """)
    void wrongArgumentsAreNamedAndNothingRuns(String line, String expected) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> run(line)).getMessage();
        assertTrue(message.contains(expected), message);
        assertEquals("", printed.toString());
    }

    @Test
    void aValueThatALaterOneReplacesIsNotDroppedSilently() {
        run("add a --key 1 --key 2");
        assertEquals(
                List.of("Warning: --key takes one value, so only the last counts: '2'", "add a <2>"),
                printed.toString().lines().toList());
    }

    @Test
    void eachActionHasItsOwnHelp() {
        for (String part : List.of("Usage: mobula notes [ACTION]", "Keep notes.", "List the notes.", "add milk"))
            assertTrue(help("").contains(part), help(""));
        String add = help("--key list add");
        assertTrue(add.startsWith("Usage: mobula notes add") && add.contains("Add it only once."), add);
        assertFalse(add.contains("--json"), add);
    }
}
