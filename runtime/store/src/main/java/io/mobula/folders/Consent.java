package io.mobula.folders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProgramRoot;
import io.mobula.ignore.RuleFile;
import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The private things that the user lets go to other machines. A line in the program's folder says it. */
public record Consent(boolean sendsIgnoredFiles, boolean sendsVariables) {
    public static final String FILE = ProgramRoot.FILE;
    public static final String LINE = "send = ignored-files, variables";
    static final Consent NONE = new Consent(false, false);

    private static final String REFUSAL = "send = none";
    private static final Pattern SETTING = Pattern.compile("send\\s*=\\s*(.*)");

    /** The setting that gives this consent. */
    String line() {
        if (sendsIgnoredFiles == sendsVariables) return sendsVariables ? LINE : REFUSAL;
        return sendsVariables ? "send = variables" : "send = ignored-files";
    }

    /** Empty if the user has not decided. */
    static Optional<Consent> read(Path root) throws IOException {
        Path file = root.resolve(FILE);
        if (!Files.exists(file)) return Optional.empty();
        Optional<Consent> last = Optional.empty();
        for (String line : RuleFile.lines(file)) {
            String text = line.replaceFirst("#.*", "").strip();
            if (text.isEmpty()) continue;
            Matcher setting = SETTING.matcher(text);
            List<String> words = List.of((setting.matches() ? setting.group(1) : "").split("\\s*,\\s*", -1));
            if (!words.equals(List.of("none"))
                    && !Set.of("ignored-files", "variables").containsAll(words))
                throw new IOException("%s has the line '%.80s'. Write '%s', one of these two words, or '%s'"
                        .formatted(FILE, text, LINE, REFUSAL));
            last = Optional.of(new Consent(words.contains("ignored-files"), words.contains("variables")));
        }
        return last;
    }

    /**
     * Asks at the terminal, and saves the answer. Empty if the user gives none.
     *
     * @param ignored some of the paths that need consent
     */
    static Optional<Consent> ask(Path root, List<String> ignored, Path terminal) throws IOException {
        try (Writer out = Files.newBufferedWriter(terminal, WRITE);
                var in = new BufferedReader(new FileReader(terminal.toFile(), UTF_8))) {
            String examples = ignored.isEmpty() ? "" : " (" + String.join(", ", ignored) + ")";
            out.append("mobula: The files of " + PrintableText.of(root.toString()) + " go to other machines.\n")
                    .append("Also send those that Git ignores" + PrintableText.of(examples))
                    .append(", your environment variables and your command line? They may hold passwords. ");
            String answer = "";
            while (!answer.matches("y|yes|n|no")) {
                out.append("[y/n] ").flush();
                String typed = in.readLine();
                if (typed == null) return Optional.empty();
                answer = typed.strip().toLowerCase(Locale.ROOT);
            }
            String line = answer.startsWith("y") ? LINE : REFUSAL;
            Path file = root.resolve(FILE);
            Files.writeString(file, (Files.exists(file) ? "\n" : "") + line + "\n", CREATE, APPEND);
            out.append("mobula: Saved '" + line + "' in " + FILE + ".\n");
        }
        return read(root);
    }
}
