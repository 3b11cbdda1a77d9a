package io.mobula.api.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.spi.rule.RetryAfter;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpRouteTest {
    /** The login is the example of RFC 7617 for UTF-8. */
    @Test
    void loginsBecomeHeadersAndLeaveTheUrl() {
        var route = HttpRoute.of(
                URI.create("http://test:123%C2%A3@a.example/x%2Fy?to=b@c"),
                Map.of("HTTP_PROXY", "me@proxy.example:3128"));
        assertEquals("http://a.example/x%2Fy?to=b@c", route.uri().toString());
        assertEquals(
                Map.of("Authorization", "Basic dGVzdDoxMjPCow==", "Proxy-Authorization", "Basic bWU6"),
                route.headers());
        assertEquals("http://a.example", route.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "https://a.example|other|tls",
                "http://a.example|other|plain",
                "http://localhost:1|other|",
                "http://127.0.0.2|other|",
                "http://[::1]|other|",
                "http://a.example|*|",
                "http://A.Example.|x, example|",
                "http://a.example|.a.example|",
                "http://b.a.example|*.a.example|",
                "http://ba.example|a.example,,|plain",
                "https://a.example|a.example:443|",
                "http://a.example|a.example:443|plain",
                "http://192.0.2.130|192.0.2.128/25|",
                "http://192.0.2.127|192.0.2.128/25|plain",
                "http://192.0.2.1:81|192.0.2.1:81|",
                "http://192.0.2.1|2.1|plain",
                "http://[2001:db8::1]|2001:db8::/32|",
                "http://[2001:db8::80]|2001:db8::80|"
            })
    void theVariablesChooseTheProxy(String url, String noProxy, String proxy) {
        var variables = new ProxyVariables(Map.of(
                "HTTPS_PROXY", "tls:1", "http_proxy", "http://plain", "HTTP_PROXY", "unused", "NO_PROXY", noProxy));
        assertEquals(
                Optional.ofNullable(proxy), variables.proxyFor(URI.create(url)).map(URI::getHost));
    }

    @Test
    void aProxyOfAnotherKindIsRefusedWithoutItsPassword() {
        var refused = assertThrows(
                IllegalArgumentException.class,
                () -> HttpRoute.of(URI.create("http://a.example"), Map.of("HTTP_PROXY", "socks5://me:hidden@proxy")));
        assertFalse(refused.getMessage().contains("hidden"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "120|120",
                "0.5|1",
                "Fri, 31 Dec 1999 23:59:59 GMT|59",
                "Fri, 31 Dec 1999 23:00:00 GMT|0",
                "-1|0",
                "soon|0"
            })
    void retryAfterHasSecondsOrADateOfTheServersClock(String header, long seconds) {
        var headers = Map.of("Retry-After", header, "Date", "Fri, 31 Dec 1999 23:59:00 GMT");
        assertEquals(Duration.ofSeconds(seconds), RetryAfter.read(name -> Optional.ofNullable(headers.get(name))));
    }
}
