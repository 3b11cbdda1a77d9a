package io.mobula.trigger.exec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.trigger.TriggerException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Requests in the form of Standard Webhooks. The fixed signatures were computed with Python's hmac module. */
class WebhookSignatureTest {
    private static final String SECRET = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3";
    private static final String SIGNATURE = "v1,I0Q7z3yEUVO/FnMyP5MQ0ee3WoqCB9iTJ8OaZV8k4jQ=";
    private static final long SIGNED_SECONDS = 1_772_323_200;

    private final Map<String, String> headers = new HashMap<>(Map.of(
            "webhook-id", "msg_1", "webhook-timestamp", Long.toString(SIGNED_SECONDS), "webhook-signature", SIGNATURE));
    private byte[] body = "{\"id\": 1}".getBytes(UTF_8);

    private String verify(long ageSeconds) {
        return new WebhookSignature(name -> Optional.ofNullable(headers.get(name)))
                .verify(SECRET, body, (SIGNED_SECONDS + ageSeconds) * 1_000);
    }

    private void assertInvalid(String reason, long ageSeconds) {
        var refusal = assertThrows(TriggerException.class, () -> verify(ageSeconds));
        assertEquals(TriggerException.Code.WEBHOOK_SIGNATURE_INVALID, refusal.code());
        assertTrue(refusal.detail().contains(reason), refusal::detail);
    }

    private void sign(String id, long seconds) {
        headers.put("webhook-id", id);
        headers.put("webhook-timestamp", Long.toString(seconds));
        headers.put("webhook-signature", WebhookSignature.standard(SECRET, id + "." + seconds, body));
    }

    @Test
    void aSignatureHoldsForFiveMinutesInBothDirections() {
        assertEquals(verify(-300), verify(300));
        assertInvalid("more than 5 minutes", -301);
        assertInvalid("more than 5 minutes", 301);
    }

    @Test
    void oneRightSignatureAmongSeveralIsEnough() {
        String fingerprint = verify(0);
        headers.put("webhook-signature", "v1,b2xkIGtleQ== " + SIGNATURE);
        assertEquals(fingerprint, verify(0));
    }

    @Test
    void theIdDecidesWhetherARequestIsARepetition() {
        String first = verify(0);
        sign("msg_1", SIGNED_SECONDS + 3_600);
        assertEquals(first, verify(3_600));
        sign("msg_2", SIGNED_SECONDS);
        assertNotEquals(first, verify(0));
    }

    @Test
    void aChangeOfAnySignedPartIsRefused() {
        Map.of("webhook-id", "msg_2", "webhook-timestamp", "1772323201").forEach((header, changed) -> {
            String signed = headers.put(header, changed);
            assertInvalid("does not fit", 0);
            headers.put(header, signed);
        });
        body = "{\"id\":1}".getBytes(UTF_8);
        assertInvalid("does not fit", 0);
    }

    @Test
    void aRequestNeedsAllThreeHeaders() {
        for (String header : List.copyOf(headers.keySet())) {
            String value = headers.remove(header);
            assertInvalid("needs the headers of Standard Webhooks", 0);
            headers.put(header, value);
        }
        sign("msg_1", SIGNED_SECONDS * 1_000);
        assertInvalid("in seconds since 1970", 0);
    }

    @Test
    void aSecretThatIsNotBase64IsItsOwnKey() {
        assertEquals(
                "v1,zENBZ0YQTNd/dd+yWLM/5392Sk8jRMjz74CGd+xiBVs=",
                WebhookSignature.standard("whsec_not base64!", "msg_1." + SIGNED_SECONDS, body));
    }
}
