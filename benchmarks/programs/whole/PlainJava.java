import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** The work of the whole programs in one JVM, without any system. Arguments: the program, its size, and a folder on a disk. */
public class PlainJava {
    public static void main(String[] arguments) throws Exception {
        String program = arguments[0];
        int count = Integer.parseInt(arguments[1]);
        try (ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            long sum = switch (program) {
                case "tasks" -> Work.atOnce(count, item -> pool.submit(() -> Work.empty(item)));
                case "in-turn", "actor" -> Work.inTurn(count, item -> pool.submit(() -> Work.empty(item)));
                case "compute" -> IntStream.range(0, count).parallel().mapToLong(Work::compute).sum();
                case "items" -> IntStream.range(0, count).parallel().mapToLong(Work::small).sum();
                case "map" -> saved(count, count, Path.of(arguments[2]));
                case "chain" -> saved(count, 1, Path.of(arguments[2]));
                case "commands" -> IntStream.range(0, count).parallel().mapToLong(PlainJava::echo).sum();
                case "monte-carlo" -> Work.atOnce(count, item -> pool.submit(() -> MonteCarlo.price(item)));
                default -> throw new IllegalArgumentException(program);
            };
            Work.check(program, count, sum);
        }
    }

    /** Appends each result to a file, and forces the file to the disk after each batch. */
    private static long saved(int count, int batch, Path folder) throws IOException {
        long sum = 0;
        try (var file = FileChannel.open(folder.resolve("steps"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (int item = 0; item < count; item++) {
                long result = Work.empty(item);
                file.write(ByteBuffer.allocate(Long.BYTES).putLong(result).flip());
                if ((item + 1) % batch == 0) file.force(false);
                sum += result;
            }
        }
        return sum;
    }

    private static long echo(int item) {
        try (var output = new ProcessBuilder("echo", Integer.toString(item)).start().getInputStream()) {
            return Long.parseLong(new String(output.readAllBytes(), StandardCharsets.US_ASCII).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
