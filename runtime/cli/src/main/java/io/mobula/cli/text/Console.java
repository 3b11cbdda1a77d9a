package io.mobula.cli.text;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ThisProgram;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * The output of a command: answers go to {@code out}, messages to {@code err}.
 *
 * @param width number of columns of the terminal; empty if the output is not a terminal, and then tables are not cut
 */
public record Console(PrintWriter out, PrintWriter err, Styling styling, OptionalInt width) {
    public enum Styling {
        PLAIN,
        COLOUR
    }

    /** The role of a text, with the ANSI code of its colour or weight. */
    public enum Style {
        STRONG("1"),
        FAINT("2"),

        BAD("31");

        private final String code;

        Style(String code) {
            this.code = code;
        }
    }

    /** Standard output and standard error. Uses colour on a terminal, unless {@code NO_COLOR} has a value (no-color.org) or {@code TERM} is {@code dumb}. */
    public static Console system(Map<String, String> environment) {
        boolean wanted = environment.getOrDefault("NO_COLOR", "").isEmpty()
                && !environment.getOrDefault("TERM", "dumb").equals("dumb");
        boolean terminal = isTerminal();
        return new Console(
                new PrintWriter(System.out, true, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8),
                wanted && terminal ? Styling.COLOUR : Styling.PLAIN,
                terminal ? TerminalWidth.of(environment) : OptionalInt.empty());
    }

    /** Whether the standard input and output of this process are a terminal. */
    public static boolean isTerminal() {
        return ThisProgram.terminal().isPresent();
    }

    public static Console plain(Writer out, Writer err) {
        return new Console(new PrintWriter(out, true), new PrintWriter(err, true), Styling.PLAIN, OptionalInt.empty());
    }

    public String styled(Style style, String text) {
        return styling == Styling.COLOUR ? "\u001b[" + style.code + "m" + text + "\u001b[0m" : text;
    }

    public void line(String text) {
        out.println(text);
        out.flush();
    }

    /** Prints an error message. Escapes control characters in it. */
    public void failure(String text) {
        String safe = text.lines().map(PrintableText::of).collect(Collectors.joining("\n"));
        err.println(styled(Style.BAD, "mobula: ") + safe);
        err.flush();
    }
}
