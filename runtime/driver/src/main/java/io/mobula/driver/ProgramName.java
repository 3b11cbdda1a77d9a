package io.mobula.driver;

import io.mobula.api.spi.ThisProgram;
import java.util.Properties;

/**
 * Finds a program's name for listings: the name under which it was submitted, its main class, its jar, or its source
 * file without the ending. A command of Mobula has its usual name, such as {@code mobula apply}.
 */
final class ProgramName {
    private static final String SOURCE_ENDING = ".java";
    private static final String JAR_ENDING = ".jar";
    private static final String COMMAND_CLASS = "io.mobula.cli.Main";

    private ProgramName() {}

    /** @param jvm the system properties of the program's JVM */
    static String of(Properties jvm) {
        String given = jvm.getProperty("mobula.job.name", jvm.getProperty(ThisProgram.NAME, ""));
        if (!given.isEmpty()) return given;
        String source = jvm.getProperty("jdk.launcher.sourcefile", "");
        if (!source.isEmpty()) {
            String file = afterLast(source.replace('\\', '/'), '/');
            return file.endsWith(SOURCE_ENDING) ? file.substring(0, file.length() - SOURCE_ENDING.length()) : file;
        }
        String[] words = jvm.getProperty("sun.java.command", "").strip().split("\\s+", 3);
        String main = words[0];
        if (main.equals(COMMAND_CLASS))
            return words.length > 1 && !words[1].startsWith("-") ? "mobula " + words[1] : "mobula";
        if (main.isEmpty()) return "driver";
        if (main.startsWith("jdk.jshell")) return "jshell";
        String file = afterLast(main, '/');
        return file.endsWith(JAR_ENDING) ? file : afterLast(file, '.');
    }

    private static String afterLast(String text, char separator) {
        return text.substring(text.lastIndexOf(separator) + 1);
    }
}
