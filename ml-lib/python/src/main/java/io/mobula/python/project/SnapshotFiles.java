package io.mobula.python.project;

/** The files in which a Python program sends code that no worker can import. {@code mobula._snapshot} describes them. */
final class SnapshotFiles {
    static final String MODULE = "__main__";
    static final String SOURCES = ".mobula-snapshot.txt";
    static final String VERSIONS = ".mobula-snapshot.json";
    private static final String VALUES = ".mobula-snapshot.pickle";

    private SnapshotFiles() {}

    /** Whether the file differs between two processes with equal code. Another file covers its contents. */
    static boolean isUnstable(String name) {
        return name.equals(VALUES) || name.equals(SOURCES) || name.equals(LargeFiles.FILE);
    }
}
