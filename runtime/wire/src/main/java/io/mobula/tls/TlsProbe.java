package io.mobula.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Finds out whether a server uses TLS. It needs no certificates, does not trust the server, and ends the handshake as soon as the server has sent its certificate. */
public final class TlsProbe {
    private TlsProbe() {}

    /**
     * Whether the other end of the socket uses TLS. Closes the socket.
     *
     * @param patienceMillis longest time to wait for each message of the server
     */
    public static boolean speaksTls(Socket connected, String host, int port, int patienceMillis) {
        var shown = new AtomicBoolean();
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[] {new Rejecting(shown)}, null);
            if (context.getSocketFactory().createSocket(connected, host, port, true) instanceof SSLSocket secure) {
                try (secure) {
                    secure.setSoTimeout(patienceMillis);
                    secure.startHandshake();
                }
            }
        } catch (IOException ended) {
            // The handshake always fails: after the certificate, or because the other end does not use TLS.
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS 1.3", e);
        }
        return shown.get();
    }

    /** Records that the server has sent a certificate, and rejects it. */
    private record Rejecting(AtomicBoolean shown) implements X509TrustManager {
        private void reject() throws CertificateException {
            shown.set(true);
            throw new CertificateException("only a probe for TLS");
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            reject();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            reject();
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
