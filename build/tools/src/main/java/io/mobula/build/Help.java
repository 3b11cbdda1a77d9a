package io.mobula.build;

import java.util.List;

/** The options {@code -h} and {@code --help}. */
final class Help {
    private Help() {}

    /** Prints the text and returns true if one of the words asks for help. */
    static boolean printIfAsked(List<String> words, String text) {
        boolean isAsked = words.contains("-h") || words.contains("--help");
        if (isAsked) IO.print(text);
        return isAsked;
    }

    static Failure refusal(String command, String reason) {
        return Failure.ofUsage(reason + ". For help, run: mobula " + command + " --help");
    }
}
