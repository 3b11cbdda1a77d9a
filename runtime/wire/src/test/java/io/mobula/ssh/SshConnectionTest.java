package io.mobula.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.ssh.SshConnection.Prompts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SshConnectionTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            none, proxyusefdpass no, ALLOWED, true
            none, proxyjump gate,    NEVER,   true
            none, proxyjump gate,    ALLOWED, false
            none, proxycommand gate, ALLOWED, false
            120,  proxyusefdpass no, NEVER,   false
            """)
    void theDefaultTimeoutYieldsToTheUsersAndToAJumpHostThatMayAsk(
            String timeout, String proxy, Prompts prompts, boolean applies) {
        String settings = "user ada\nconnecttimeout " + timeout + "\n" + proxy;
        assertEquals(applies, SshConnection.needsDefaultTimeout(settings, prompts));
    }
}
