package io.mobula.files.s3;

import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.files.s3.S3Server.Keys;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** An error that the server has answered. Its text may quote the request, so the message hides the keys. */
final class S3Refusal extends IOException implements RetryAfter {
    private static final long serialVersionUID = 1L;
    private static final Set<String> PASSING = Set.of("InternalError", "SlowDown", "RequestTimeout");

    final int status;
    /** Such as {@code NoSuchKey}. The answer to a HEAD request has none. */
    final String code;

    final transient HttpHeaders headers;

    S3Refusal(int status, HttpHeaders headers, S3Page answer, S3Server server, Optional<Keys> keys) {
        super("the server answered " + status + detail(answer, keys) + ". " + remedy(status, headers, answer, server));
        this.status = status;
        this.code = answer.field("Code");
        this.headers = headers;
    }

    private static String detail(S3Page answer, Optional<Keys> keys) {
        SecretMask mask = keys.map(used -> SecretMask.NONE
                        .and(used.id())
                        .and(used.secret())
                        .and(used.token().orElse(used.id())))
                .orElse(SecretMask.NONE);
        String code = mask.apply(answer.field("Code"));
        String text = S3FileSystem.withoutKeys(mask.apply(answer.field("Message")));
        return (code.matches("[A-Za-z]{1,60}") ? " " + code : "") + (text.isEmpty() ? "" : " (" + text + ")");
    }

    private static String remedy(int status, HttpHeaders headers, S3Page answer, S3Server server) {
        if (status >= 500 || status == 429 || PASSING.contains(answer.field("Code")))
            return "Check the server, and try again";
        return switch (status) {
            case 401, 403 -> "Check " + server.keysName() + ", and their rights in the bucket";
            case 404 ->
                answer.field("Code").equals("NoSuchKey")
                        ? "Correct the name of the file"
                        : "Create the bucket, or correct its name";
            default -> "Check the bucket, the region and the endpoint" + regionHint(headers);
        };
    }

    private static String regionHint(HttpHeaders headers) {
        return headers.firstValue("x-amz-bucket-region")
                .filter(region -> region.matches("[a-z0-9-]{1,30}"))
                .map(region -> ". The bucket is in the region " + region)
                .orElse("");
    }

    /** Whether the same request may succeed later. */
    boolean isPassing() {
        return Set.of(408, 429, 500, 502, 503, 504).contains(status) || PASSING.contains(code);
    }

    /** Whether the file is missing, and not its bucket. */
    boolean isMissingFile() {
        return status == 404 && !code.equals("NoSuchBucket");
    }

    @Override
    public Duration retryAfter() {
        return RetryAfter.read(headers::firstValue);
    }
}
