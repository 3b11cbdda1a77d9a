package io.mobula.serve.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.serve.http.Answer;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;

/** Encrypts or decrypts the parts of a submitted request and its answer that may contain a client's credentials. Runs store the results, so their form must stay. */
public record RequestCipher(UnaryOperator<byte[]> bytes, UnaryOperator<String> texts) {
    public static RequestCipher encrypting(Mobula mobula) {
        RunStorage storage = RunStorage.of(mobula);
        return new RequestCipher(
                storage::encrypt, text -> Base64.getEncoder().encodeToString(storage.encrypt(text.getBytes(UTF_8))));
    }

    public static RequestCipher decrypting(Mobula mobula) {
        RunStorage storage = RunStorage.of(mobula);
        return new RequestCipher(
                storage::decrypt,
                text -> new String(storage.decrypt(Base64.getDecoder().decode(text)), UTF_8));
    }

    public SubmittedRequest apply(SubmittedRequest request) {
        return new SubmittedRequest(
                request.deployment(),
                request.route(),
                bytes.apply(request.input()),
                request.key().map(texts),
                request.timeout(),
                request.atMostOnce(),
                request.head().map(head -> new SubmittedRequest.Head(head.route(), texts.apply(head.request()))));
    }

    public Answer apply(Answer answer) {
        List<Answer.Header> headers = answer.headers().stream()
                .map(header -> new Answer.Header(header.name(), texts.apply(header.value())))
                .toList();
        return new Answer(answer.status(), answer.contentType(), headers, bytes.apply(answer.body()));
    }
}
