package io.mobula.files.s3;

import io.mobula.files.s3.S3Server.Bucket;
import io.mobula.files.s3.S3Server.Keys;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Clock;
import java.util.Optional;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/** Encodes and signs a request. It is the only class of the client that uses the AWS SDK. */
record S3Signer(Bucket bucket, Optional<Keys> keys, Clock clock) {
    /** A server that refuses a larger body may close the connection before the client has read the reason. */
    private static final long MAX_UNANNOUNCED_BYTES = 1 << 20;

    HttpRequest.Builder sign(S3Request request) {
        URI address = bucket.route().uri();
        String key = request.target().encodedKey();
        SdkHttpRequest.Builder plain = SdkHttpRequest.builder()
                .method(SdkHttpMethod.fromValue(request.method()))
                .uri(address);
        if (!key.isEmpty()) plain.encodedPath(address.getRawPath().replaceFirst("/$", "") + "/" + key);
        request.query().forEach(plain::putRawQueryParameter);
        request.headers().forEach(plain::putHeader);
        SdkHttpRequest signed = keys.isEmpty() ? plain.build() : sign(plain.build(), request.body(), keys.get());

        HttpRequest.Builder http = HttpRequest.newBuilder(signed.getUri())
                .method(request.method(), publisher(request.body()))
                .expectContinue(request.body().sizeBytes() > MAX_UNANNOUNCED_BYTES);
        bucket.route().headers().forEach(http::header);
        signed.headers().forEach((name, values) -> {
            if (!name.equalsIgnoreCase("Host")) http.header(name, values.getFirst()); // the client sets that one
        });
        return http;
    }

    private SdkHttpRequest sign(SdkHttpRequest request, S3Request.Body body, Keys with) {
        AwsCredentialsIdentity identity = with.token().isPresent()
                ? AwsSessionCredentialsIdentity.create(
                        with.id(), with.secret(), with.token().get())
                : AwsCredentialsIdentity.create(with.id(), with.secret());
        return AwsV4HttpSigner.create()
                .sign(signing -> signing.request(request)
                        .identity(identity)
                        .payload(body.bytes()::get)
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, bucket.service())
                        .putProperty(AwsV4HttpSigner.REGION_NAME, bucket.region())
                        .putProperty(AwsV4HttpSigner.SIGNING_CLOCK, clock)
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false))
                .request();
    }

    private static BodyPublisher publisher(S3Request.Body body) {
        return body.sizeBytes() == 0
                ? BodyPublishers.noBody()
                : BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(body.bytes()), body.sizeBytes());
    }
}
