package io.mobula.serve.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** A chain of certificates with its private key. Immutable. */
record ServerCertificate(SSLContext context, Instant expires) {
    /** Throws {@link IllegalArgumentException} with a reason that has no part of the text. */
    static ServerCertificate parse(String pem) {
        try {
            var chain = new ArrayList<X509Certificate>();
            var factory = CertificateFactory.getInstance("X.509");
            for (byte[] block : blocks(pem, "CERTIFICATE"))
                chain.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
            if (chain.isEmpty()) throw new IllegalArgumentException("it has no BEGIN CERTIFICATE");
            List<byte[]> keys = blocks(pem, "PRIVATE KEY");
            if (keys.size() != 1)
                throw new IllegalArgumentException("it needs exactly one BEGIN PRIVATE KEY, without a password."
                        + " `openssl pkey -in KEY` converts other forms");
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            char[] password = {};
            store.setKeyEntry(
                    "own", keyOf(chain.getFirst(), keys.getFirst()), password, chain.toArray(X509Certificate[]::new));
            var managers = KeyManagerFactory.getInstance("SunX509");
            managers.init(store, password);
            var context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            return new ServerCertificate(context, chain.getFirst().getNotAfter().toInstant());
        } catch (GeneralSecurityException | IOException damaged) {
            throw new IllegalArgumentException("it cannot be read: " + damaged.getMessage(), damaged);
        }
    }

    private static List<byte[]> blocks(String pem, String label) {
        return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END " + label + "-----")
                .matcher(pem)
                .results()
                .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
                .toList();
    }

    /** Checks that the key belongs to the certificate, because otherwise only the clients would notice. */
    private static PrivateKey keyOf(X509Certificate certificate, byte[] encoded) throws GeneralSecurityException {
        String kind = certificate.getPublicKey().getAlgorithm();
        var signature = Signature.getInstance(
                switch (kind) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> kind;
                });
        String mismatch = "its key does not belong to its first certificate";
        try {
            PrivateKey key = KeyFactory.getInstance(kind).generatePrivate(new PKCS8EncodedKeySpec(encoded));
            byte[] sample = "sample".getBytes(US_ASCII);
            signature.initSign(key);
            signature.update(sample);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(sample);
            if (signature.verify(signed)) return key;
        } catch (InvalidKeySpecException otherKind) {
            throw new IllegalArgumentException(mismatch, otherKind);
        }
        throw new IllegalArgumentException(mismatch);
    }

    SSLEngine newEngine() {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        // HTTP/2 carries only gRPC here. Clients of gRPC offer only h2, while browsers and curl offer both.
        parameters.setApplicationProtocols(new String[] {"http/1.1", "h2", "http/1.0"});
        engine.setSSLParameters(parameters);
        return engine;
    }
}
