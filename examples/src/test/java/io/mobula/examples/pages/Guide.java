package io.mobula.examples.pages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A guide that shows one job in Java, Python and YAML. */
enum Guide {
    SWEEP("wave"),
    SERVE("rents"),
    PIPELINE("nightly");

    /** The language that a reader has chosen. */
    enum Language {
        /** Also has the commands that only Java needs, or whose output the page shows only for Java. */
        JAVA("\\.java|mobula (triggers|runs (delete|list|logs|show (nightly|sweep)))"),
        PYTHON("(?<!results)\\.py|schedule\\.yaml|runs (delete|show) sweep"),
        YAML("(?<!schedule)\\.yaml|results\\.py|runs show wave");

        private final Pattern ownCommands;

        Language(String ownCommands) {
            this.ownCommands = Pattern.compile(ownCommands);
        }

        /** Whether the command is for this language or for all. */
        boolean uses(Command command) {
            return owns(command) || Stream.of(values()).noneMatch(language -> language.owns(command));
        }

        private boolean owns(Command command) {
            return ownCommands.matcher(command.line()).find();
        }
    }

    private final String folder;

    Guide(String folder) {
        this.folder = folder;
    }

    Page page() throws IOException {
        return Page.read("docs/guides/" + name().toLowerCase(Locale.ROOT) + ".md");
    }

    /** Returns the commands that a reader of this language types, in their order. */
    List<Command> commands(Language language) throws IOException {
        return page().commands().stream().filter(language::uses).toList();
    }

    /** Returns the text of each program and data file, by its path from the root. */
    Map<String, String> files() throws IOException {
        var files = new LinkedHashMap<String, String>();
        try (var paths = Files.walk(Page.ROOT.resolve("docs/guides/" + folder))) {
            for (Path file : paths.filter(Files::isRegularFile).toList())
                files.put(Page.ROOT.relativize(file).toString(), Files.readString(file));
        }
        return files;
    }

    void copyTo(Terminal terminal) throws IOException {
        for (var file : files().entrySet()) terminal.save(file.getKey(), file.getValue());
    }
}
