package io.mobula.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The certificates of a process for TLS: the CA certificates with which it verifies others, and on a node its own certificate with its key. Immutable. */
public final class Credentials {
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    /**
     * The certificate and the key of a node.
     *
     * @param chain the node's certificate, followed by those of intermediate CAs
     */
    public record Own(List<X509Certificate> chain, PrivateKey key) {
        public Own {
            chain = List.copyOf(chain);
        }

        public NodeCertificate certificate() {
            return NodeCertificate.of(chain.getFirst());
        }
    }

    private final List<X509Certificate> authorities;
    private final Optional<Own> own;
    private final X509TrustManager trust;
    private final SSLContext context;

    /** Context for connections from both nodes and programs; see {@link #answeringAnyone}. */
    private final SSLContext lenient;

    private Credentials(List<X509Certificate> authorities, Optional<Own> own) throws BadCertificateException {
        this.authorities = authorities;
        this.own = own;
        try {
            this.trust = trust(authorities);
            KeyManager[] keys = own.map(SingleKeyManager::new).stream().toArray(KeyManager[]::new);
            this.context = context(keys, trust);
            this.lenient = context(keys, new DeferredTrustManager());
        } catch (GeneralSecurityException | IOException e) {
            throw new BadCertificateException("the certificates cannot be used: " + e.getMessage(), e);
        }
    }

    /** Reads the certificates of a node. Does not check the node's name and the expiry date; {@link OwnCertificateCheck} does. */
    public static Credentials ofNode(TlsFiles files) throws BadCertificateException {
        var own = new Own(Pem.certificates(files.certificate()), Pem.privateKey(files.key()));
        OwnCertificateCheck.requirePair(files, own);
        return new Credentials(Pem.certificates(files.ca()), Optional.of(own));
    }

    /** Reads the CA certificates for a program or command. It has no certificate of its own, because it identifies itself with the token. */
    public static Credentials ofClient(Path ca) throws BadCertificateException {
        return new Credentials(Pem.certificates(ca), Optional.empty());
    }

    /** Credentials with a self-signed certificate, which trust only holders of the same key. */
    static Credentials trustingOnly(Own own) throws BadCertificateException {
        return new Credentials(own.chain(), Optional.of(own));
    }

    private static X509TrustManager trust(List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (int i = 0; i < authorities.size(); i++) store.setCertificateEntry("ca-" + i, authorities.get(i));
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        for (TrustManager each : factory.getTrustManagers()) if (each instanceof X509TrustManager found) return found;
        throw new IllegalStateException("every JDK has a PKIX trust manager");
    }

    private static SSLContext context(KeyManager[] keys, TrustManager trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys, new TrustManager[] {trust}, null);
        return context;
    }

    public List<X509Certificate> authorities() {
        return authorities;
    }

    public Optional<Own> own() {
        return own;
    }

    /** The context for HTTPS. It presents the own certificate, and trusts only the cluster's CA. */
    public SSLContext httpsContext() {
        return context;
    }

    /** An engine for the side that opens a connection. It verifies the certificate of the other side. The engine has no host name, so that TLS never resumes an earlier session. */
    public SSLEngine dialing() {
        SSLEngine engine = engine();
        engine.setUseClientMode(true);
        return engine;
    }

    /** A TLS socket over a connected socket, with the same checks as {@link #dialing}. Only for short checks. Closing it closes the connected socket too. */
    public SSLSocket dialingSocket(Socket connected, String host, int port) throws IOException {
        if (context.getSocketFactory().createSocket(connected, host, port, true) instanceof SSLSocket socket) {
            socket.setEnabledProtocols(PROTOCOLS);
            return socket;
        }
        throw new IllegalStateException("a TLS factory makes TLS sockets");
    }

    /** An engine for the side that accepts connections, if all peers are nodes with certificates. */
    public SSLEngine answeringNodes() {
        SSLEngine engine = engine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    /**
     * An engine for the side that accepts connections from nodes, which send a certificate, and from programs, which do not. It accepts every certificate, so that the peer can get a clear message about
     * an invalid one. The caller must therefore call {@link #verify} before it trusts the peer.
     */
    public SSLEngine answeringAnyone() {
        SSLEngine engine = configured(lenient.createSSLEngine());
        engine.setUseClientMode(false);
        engine.setWantClientAuth(true);
        return engine;
    }

    private SSLEngine engine() {
        return configured(context.createSSLEngine());
    }

    private static SSLEngine configured(SSLEngine engine) {
        engine.setEnabledProtocols(PROTOCOLS);
        return engine;
    }

    /** Verifies the certificate chain of a peer that opened a connection. Returns what is wrong with it, as a clause; empty if it is valid. */
    public Optional<String> verify(List<X509Certificate> chain) {
        try {
            trust.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of(TlsErrorText.reason(e));
        }
    }
}
