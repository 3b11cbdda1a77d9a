package io.mobula.api.spi.rule;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** An exception for an answer in which the server may have asked for a pause before the next attempt. */
public interface RetryAfter {
    /** The pause that the server has asked for; zero if it has not. */
    Duration retryAfter();

    /** A request that has failed with such an answer. */
    final class Failure extends IOException implements RetryAfter {
        private static final long serialVersionUID = 1;
        private final Duration pause;

        public Failure(String message, Duration pause) {
            super(message);
            this.pause = pause;
        }

        @Override
        public Duration retryAfter() {
            return pause;
        }
    }

    /** The longest pause that an exception or one of its causes asks for. */
    static Duration of(Throwable thrown) {
        int maxCauses = 20;
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(maxCauses)
                .map(cause -> cause instanceof RetryAfter asked ? asked.retryAfter() : Duration.ZERO)
                .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    /**
     * Reads the header {@code Retry-After}, which has seconds or a date (RFC 9110). A date counts from the answer's own
     * {@code Date}, because the server's clock may differ. Zero if the header is missing or has another form.
     *
     * @param headers gives the first value of a header of the answer
     */
    static Duration read(Function<String, Optional<String>> headers) {
        String text = headers.apply("Retry-After").orElse("").strip();
        if (text.matches("\\d{1,9}(\\.\\d+)?")) return Duration.ofSeconds((long) Math.ceil(Double.parseDouble(text)));
        Instant now = headers.apply("Date").flatMap(RetryAfter::date).orElseGet(Instant::now);
        return date(text)
                .map(due -> Duration.between(now, due))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    private static Optional<Instant> date(String text) {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
        } catch (DateTimeParseException other) {
            return Optional.empty();
        }
    }
}
