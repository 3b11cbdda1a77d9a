package io.mobula.run.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import java.io.PrintWriter;
import java.util.List;

/** A terminal for tests of commands. It prints each row of a table with bars between its cells. */
public record TextTerminal(PrintWriter out, PrintWriter err, Mobula mobula) implements CommandProvider.Terminal {
    @Override
    public void table(List<String> titles, List<List<String>> rows) {
        rows.forEach(row -> out.println(String.join("|", row)));
    }
}
