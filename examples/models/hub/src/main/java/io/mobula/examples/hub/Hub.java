package io.mobula.examples.hub;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Downloads the files of pretrained models from Hugging Face, or from the mirror that {@code HF_ENDPOINT} names.
 *
 * <p>Files are kept in {@code mobula/models} under {@code XDG_CACHE_HOME}, by default {@code ~/.cache}. A file appears
 * there only when it is complete, and is never downloaded again. Several processes may use the folder at once.
 */
public final class Hub {
    private static final Pattern PLAIN_PATH = Pattern.compile("\\w[\\w.-]*(/\\w[\\w.-]*)*");
    private static final int SILENCE_LIMIT_MILLIS = 120_000;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    private final String endpoint;
    private final Path cache;
    private final PrintStream progress;

    Hub(Map<String, String> environment, PrintStream progress) {
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        String caches = environment.getOrDefault("XDG_CACHE_HOME", "");
        String mirror = environment.getOrDefault("HF_ENDPOINT", "");
        this.endpoint = mirror.isEmpty() ? "https://huggingface.co" : mirror.replaceFirst("/+$", "");
        this.cache = (caches.isEmpty() ? Path.of(home, ".cache") : Path.of(caches)).resolve("mobula/models");
        this.progress = progress;
        if (!endpoint.matches("https?://\\S+"))
            throw new IllegalArgumentException("HF_ENDPOINT must begin with https:// or http://, but is " + mirror);
    }

    /**
     * Returns the local copy of a model's file. The first call downloads it, and prints the progress to standard error.
     *
     * @param repository the model's name, such as {@code Xenova/all-MiniLM-L6-v2}
     * @param name the file's path in the repository, such as {@code onnx/model.onnx}
     * @throws UncheckedIOException if the download fails
     */
    public static Path file(String repository, String name) {
        return new Hub(System.getenv(), System.err).localCopy(repository, name);
    }

    Path localCopy(String repository, String name) {
        String path = repository + "/" + name;
        if (!PLAIN_PATH.matcher(path).matches())
            throw new IllegalArgumentException("'" + path + "' is not of the form owner/model/file");
        Path file = cache.resolve(path);
        if (Files.exists(file)) return file;
        URI source = URI.create(endpoint + "/" + repository + "/resolve/main/" + name);
        try {
            download(source, file);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Cannot download " + source + ": " + e + ". Try again, set HF_ENDPOINT to a mirror, or copy the"
                            + " file to " + file + ".",
                    e);
        }
    }

    private void download(URI source, Path file) throws IOException {
        var connection = (HttpURLConnection) source.toURL().openConnection();
        connection.setConnectTimeout(SILENCE_LIMIT_MILLIS);
        connection.setReadTimeout(SILENCE_LIMIT_MILLIS);
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK)
            throw new IOException("the server answered with status " + connection.getResponseCode());
        progress.println("Downloading " + source + " to " + file);
        Path partial = Files.createTempFile(Files.createDirectories(file.getParent()), "download", ".part");
        partial.toFile().deleteOnExit(); // for Ctrl-C
        try (InputStream in = connection.getInputStream()) {
            copy(in, partial, connection.getContentLengthLong());
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** @param expectedBytes negative if the server does not tell the size */
    private void copy(InputStream in, Path file, long expectedBytes) throws IOException {
        long bytes = 0;
        long shownNanos = System.nanoTime();
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] buffer = new byte[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
                bytes += count;
                if (System.nanoTime() - shownNanos < PROGRESS_INTERVAL.toNanos()) continue;
                progress.println("  " + bytes / 1_000_000
                        + (expectedBytes < 0 ? "" : " of " + expectedBytes / 1_000_000) + " MB");
                shownNanos = System.nanoTime();
            }
        }
        if (bytes < expectedBytes)
            throw new IOException("the connection ended after " + bytes + " of " + expectedBytes + " bytes");
        try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
            written.force(true);
        }
    }
}
