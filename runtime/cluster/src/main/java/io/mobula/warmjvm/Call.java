package io.mobula.warmjvm;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One call of the script. The paths lead to the script's descriptors in {@code /proc}.
 *
 * @param pid the script's process
 * @param words the arguments of a command; or a program's class path, its name and its arguments
 */
record Call(long pid, Path in, Path out, Path err, Optional<Path> terminal, List<String> words) {
    /** Reads and deletes the file that {@code send_call} has written. Each of its fields ends with a zero byte. */
    static Call take(Path slot, long pid) throws IOException {
        Path file = slot.resolve("call-" + pid);
        String text = new String(Files.readAllBytes(file), Charset.forName(System.getProperty("sun.jnu.encoding")));
        Files.delete(file);
        List<String> fields = List.of(text.split("\0", -1));
        Path descriptors = Path.of("/proc/" + pid + "/fd");
        Path out = descriptors.resolve(fields.get(1));
        return new Call(
                pid,
                descriptors.resolve(fields.get(0)),
                out,
                descriptors.resolve(fields.get(2)),
                Boolean.parseBoolean(fields.get(3)) ? Optional.of(out) : Optional.empty(),
                fields.subList(4, fields.size() - 1));
    }
}
