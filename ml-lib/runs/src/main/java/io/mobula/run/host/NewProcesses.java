package io.mobula.run.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Shows cheaply that a short command has left no process. The {@link Watchdog} reads all processes of the machine for
 * that. But Linux gives out process ids in a cycle, so only those after the id of the program can belong to it.
 */
final class NewProcesses {
    /** The latest id that Linux has given to a process or a thread. */
    private static final File LAST_ID = new File("/proc/sys/kernel/ns_last_pid");

    /** In a longer time, the ids may go through their whole cycle. */
    private static final Duration MAX_AGE = Duration.ofMillis(250);

    private static final int MAX_IDS = 256;
    private static final long JVM = ProcessHandle.current().pid();

    private NewProcesses() {}

    /**
     * Returns true if no process of the command can be left, and false if the watchdog must look.
     *
     * @param leader the process id of the program, which has ended
     * @param startedNanos a time before its start
     */
    static boolean excludeMembers(long leader, String variable, long startedNanos) {
        try {
            // A member may start another one and end meanwhile, so the last id is read again.
            for (long checked = leader; System.nanoTime() - startedNanos < MAX_AGE.toNanos(); ) {
                long last = Long.parseLong(read(LAST_ID).strip());
                if (last == checked) return true;
                if (last < checked || last > leader + MAX_IDS) return false;
                while (checked < last) if (mayBeMember(++checked, Long.toString(leader), variable)) return false;
            }
            return false;
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException otherSystem) {
            return false;
        }
    }

    private static boolean mayBeMember(long id, String leader, String variable) {
        var folder = new File("/proc/" + id);
        if (!folder.exists()) return false;
        try {
            String status = read(new File(folder, "stat"));
            // The state, the parent, the group and the session follow the name.
            List<String> fields =
                    List.of(status.substring(status.lastIndexOf(')') + 2).split(" ", 5));
            // The threads of a zombie have ids of their own.
            if (fields.getFirst().equals("Z")) return false;
            if (fields.subList(1, 4).contains(leader)) return true;
            // Other children of this JVM are no members, unless it is the first process, which adopts orphans.
            if (JVM != 1 && fields.get(1).equals(Long.toString(JVM))) return false;

            String variables = read(new File(folder, "environ"));
            // A process has no readable environment during exec.
            return variables.isEmpty() || variables.contains(variable + "=");
        } catch (IOException endedOrNotPermitted) {
            return folder.exists();
        }
    }

    /** Uses no channel, because the thread may be interrupted. */
    private static String read(File file) throws IOException {
        try (var in = new FileInputStream(file)) {
            var text = new StringBuilder();
            var piece = new byte[4_096];
            for (int count = in.read(piece); count > 0; count = in.read(piece))
                text.append(new String(piece, 0, count, ISO_8859_1));
            return text.toString();
        }
    }
}
