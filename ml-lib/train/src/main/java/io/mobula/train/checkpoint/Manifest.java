package io.mobula.train.checkpoint;

import io.mobula.api.spi.AddedField;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The description of a checkpoint and its files. It is stored as a text file whose last line is the checksum of the lines before.
 *
 * <p>The first word of a line names its field. A reader skips the lines that it does not know. A field that a reader must
 * not miss needs another number in the title.
 *
 * @param parts in the order of their ranks
 * @param metricOfRanks the values between which the metric lies if the weights of the ranks are unknown: that of each
 *     rank, or the mean for each data set. Otherwise null
 */
record Manifest(
        String run,
        long step,
        OptionalDouble metric,
        String format,
        List<Part> parts,
        @AddedField @Nullable List<Double> metricOfRanks) {
    static final String FILE = "manifest";

    private static final String TITLE = "mobula-checkpoint 1";

    /**
     * The file with the value of one rank.
     *
     * @param bytes the length of its file
     * @param crc32c the checksum of its file
     */
    record Part(int rank, long bytes, long crc32c) {
        String file() {
            return "rank-" + rank + ".bin";
        }

        static Part of(int rank, byte[] content) {
            return new Part(rank, content.length, checksum(content));
        }

        boolean matches(byte[] content) {
            return content.length == bytes && checksum(content) == crc32c;
        }
    }

    Manifest {
        metricOfRanks = metricOfRanks == null || metricOfRanks.isEmpty() ? null : List.copyOf(metricOfRanks);
        parts = List.copyOf(parts);
    }

    Manifest(String run, long step, OptionalDouble metric, String format, List<Part> parts) {
        this(run, step, metric, format, parts, null);
    }

    List<Double> valuesOfRanks() {
        return metricOfRanks == null ? List.of() : metricOfRanks;
    }

    static long checksum(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return crc.getValue();
    }

    byte[] encoded() {
        var text = new StringBuilder(TITLE).append('\n');
        text.append("run ").append(run).append('\n');
        text.append("step ").append(step).append('\n');
        metric.ifPresent(value -> text.append("metric ").append(value).append('\n'));
        for (double value : valuesOfRanks())
            text.append("metric-of-rank ").append(value).append('\n');
        text.append("format ").append(format).append('\n');
        for (Part part : parts) {
            text.append("part ")
                    .append(part.rank)
                    .append(' ')
                    .append(part.bytes)
                    .append(' ')
                    .append(part.crc32c)
                    .append('\n');
        }
        long checksum = checksum(text.toString().getBytes(StandardCharsets.UTF_8));
        return text.append("end ").append(checksum).append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Throws {@link IOException} if the manifest is missing or damaged. */
    static Manifest read(Path folder) throws IOException {
        String text = Files.readString(folder.resolve(FILE));
        int end = text.lastIndexOf("end ");
        if (end < 0 || !text.startsWith(TITLE + "\n"))
            throw new IOException("its manifest is cut off or has an unknown format");
        String body = text.substring(0, end);
        String expected = "end " + checksum(body.getBytes(StandardCharsets.UTF_8)) + "\n";
        if (!text.substring(end).equals(expected)) throw new IOException("its manifest does not match its checksum");
        return parse(body);
    }

    private static Manifest parse(String body) {
        String run = "";
        long step = 0;
        OptionalDouble metric = OptionalDouble.empty();
        var metricOfRanks = new ArrayList<Double>();
        String format = "";
        var parts = new ArrayList<Part>();
        for (String line : body.lines().skip(1).toList()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "run" -> run = words[1];
                case "step" -> step = Long.parseLong(words[1]);
                case "metric" -> metric = OptionalDouble.of(Double.parseDouble(words[1]));
                case "metric-of-rank" -> metricOfRanks.add(Double.parseDouble(words[1]));
                case "format" -> format = line.substring("format ".length());
                case "part" ->
                    parts.add(new Part(Integer.parseInt(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3])));
                default -> {} // an unknown field
            }
        }
        return new Manifest(run, step, metric, format, parts, metricOfRanks);
    }
}
