package io.mobula.serve.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HttpWarmUpTest {
    @Test
    void allItsRequestsReachTheHandler() {
        assertEquals(HttpWarmUp.REQUESTS, HttpWarmUp.run());
    }
}
