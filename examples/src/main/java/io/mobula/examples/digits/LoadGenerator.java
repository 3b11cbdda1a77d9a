package io.mobula.examples.digits;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/** Sends all images to the deployment several times, over parallel HTTP connections. Repeats requests that fail. */
final class LoadGenerator {
    private static final int CONNECTIONS = 16;
    private static final int OK = 200;
    private static final Duration RETRY_LIMIT = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final int NO_ANSWER = -1;
    private static final ObjectReader LABELS = JsonMapper.shared().readerFor(Predictor.Label.class);

    /**
     * The measured results of the load.
     *
     * @param retried requests that were sent more than once
     * @param failed requests that were never answered
     * @param accuracy share of the answers that were right
     * @param p50Millis median time from a request's first attempt to its answer
     */
    record Figures(
            int requests,
            int retried,
            int failed,
            double accuracy,
            double perSecond,
            double p50Millis,
            double p99Millis) {}

    private final URI uri;
    private final List<byte[]> requests;
    private final Digits images;
    private final Runnable atAThird;
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicInteger retried = new AtomicInteger();
    /** The predicted digit of each request, or {@link #NO_ANSWER}. */
    private final int[] answers;

    private final long[] nanos;

    /** @param atAThird runs when a third of the requests have started */
    LoadGenerator(URI uri, Digits images, int rounds, Runnable atAThird) {
        this.uri = uri;
        this.images = images;
        this.atAThird = atAThird;
        JsonMapper json = JsonMapper.shared();
        requests = IntStream.range(0, images.count())
                .mapToObj(image -> json.writeValueAsBytes(new Predictor.Image(images.image(image))))
                .map(body -> HttpConnection.post(uri, body))
                .toList();
        answers = new int[images.count() * rounds];
        Arrays.fill(answers, NO_ANSWER);
        nanos = new long[answers.length];
    }

    Figures run() throws InterruptedException {
        long startNanos = System.nanoTime();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < CONNECTIONS; i++) threads.execute(this::sendAll);
        }
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        return figures(seconds);
    }

    /** The digit that was predicted for each image in the first round, or {@code ?} without an answer. */
    String predictions() {
        return IntStream.range(0, images.count())
                .mapToObj(image -> answers[image] == NO_ANSWER ? "?" : Integer.toString(answers[image]))
                .reduce("", String::concat);
    }

    private void sendAll() {
        try (var client = new Client()) {
            for (int i = next.getAndIncrement(); i < answers.length; i = next.getAndIncrement()) {
                if (i == answers.length / 3) atAThird.run();
                long startNanos = System.nanoTime();
                answers[i] = client.send(requests.get(i % requests.size()));
                nanos[i] = System.nanoTime() - startNanos;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends one request at a time, and connects again after a failure. */
    private final class Client implements AutoCloseable {
        private @Nullable HttpConnection connection;

        int send(byte[] request) throws InterruptedException {
            long endNanos = System.nanoTime() + RETRY_LIMIT.toNanos();
            for (int attempt = 1; System.nanoTime() < endNanos; attempt++) {
                if (attempt == 2) retried.incrementAndGet();
                try {
                    if (connection == null) connection = new HttpConnection(uri, RETRY_LIMIT);
                    HttpConnection.Answer answer = connection.send(request);
                    if (answer.status() == OK)
                        return LABELS.<Predictor.Label>readValue(answer.body()).digit();
                } catch (IOException broken) {
                    close();
                }
                Thread.sleep(PAUSE);
            }
            return NO_ANSWER;
        }

        @Override
        public void close() {
            try {
                if (connection != null) connection.close();
            } catch (IOException alreadyBroken) {
                // No answer is open.
            }
            connection = null;
        }
    }

    private Figures figures(double seconds) {
        int right = 0;
        int failed = 0;
        for (int i = 0; i < answers.length; i++) {
            if (answers[i] == NO_ANSWER) failed++;
            else if (answers[i] == images.labels()[i % images.count()]) right++;
        }
        long[] sorted = nanos.clone();
        Arrays.sort(sorted);
        return new Figures(
                answers.length,
                retried.get(),
                failed,
                (double) right / Math.max(1, answers.length - failed),
                answers.length / seconds,
                sorted[sorted.length / 2] / 1e6,
                sorted[sorted.length * 99 / 100] / 1e6);
    }
}
