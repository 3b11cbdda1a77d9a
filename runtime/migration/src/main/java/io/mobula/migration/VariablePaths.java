package io.mobula.migration;

/** The shared variables of a workflow's version, which earlier releases had only as files such as {@code (vars.size)}. */
final class VariablePaths {
    private static final int FILES = 1;
    private static final int VARIABLES = 2;
    private static final String START = "(vars.";
    private static final String END = ")";

    private VariablePaths() {}

    /** Keeps the files, because the version lists them. */
    static Fields reveal(Fields version) {
        if (version.has(VARIABLES)) return version;
        for (Fields file : version.messages(FILES)) {
            String path = file.text(1);
            if (path.startsWith(START) && path.endsWith(END))
                version.add(
                        VARIABLES, file.remove(1).add(1, path.substring(START.length(), path.length() - END.length())));
        }
        return version;
    }
}
