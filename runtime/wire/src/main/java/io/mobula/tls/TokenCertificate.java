package io.mobula.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.security.auth.x500.X500Principal;

/**
 * Credentials for TLS that follow from the cluster's token, so that they need no files and never expire (ADR 16). All
 * holders of the token derive the same key, and trust exactly that key.
 *
 * <p>Source: RFC 5280, section 4.1. The few fields are encoded here, because Bouncy Castle's signed jar would have to
 * be verified at each start of a node.
 */
public final class TokenCertificate {
    private static final X500Principal NAME = new X500Principal("CN=Holder of the token of a Mobula cluster");

    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OCTET_STRING = 0x04;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int VERSION = 0xa0;
    private static final int EXTENSIONS = 0xa3;
    private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("300a06082a8648ce3d040302");
    private static final byte[] SUBJECT_ALT_NAME = HexFormat.of().parseHex("0603551d11");

    /** The extension "basic constraints" of an authority. The JDK trusts no other certificate as an issuer. */
    private static final byte[] IS_AUTHORITY = HexFormat.of().parseHex("300f0603551d130101ff040530030101ff");

    private TokenCertificate() {}

    /**
     * @param mac computes a code of a message under the token
     * @param host the name or address at which others reach this node
     */
    public static Credentials credentials(UnaryOperator<byte[]> mac, String host) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", "SunEC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), new DerivedBytes(mac));
            KeyPair keys = generator.generateKeyPair();
            return Credentials.trustingOnly(new Credentials.Own(List.of(selfSigned(keys, host)), keys.getPrivate()));
        } catch (GeneralSecurityException | BadCertificateException e) {
            throw new IllegalStateException("this JDK cannot make certificates", e);
        }
    }

    /** Whether {@link #credentials} has made them. */
    public static boolean isIn(Credentials credentials) {
        return credentials.authorities().getFirst().getSubjectX500Principal().equals(NAME);
    }

    private static X509Certificate selfSigned(KeyPair keys, String host) throws GeneralSecurityException {
        byte[] always = der(
                SEQUENCE,
                der(UTC_TIME, "700101000000Z".getBytes(US_ASCII)),
                der(GENERALIZED_TIME, "99991231235959Z".getBytes(US_ASCII)));
        byte[] hosts = der(SEQUENCE, SUBJECT_ALT_NAME, der(OCTET_STRING, der(SEQUENCE, generalName(host))));
        byte[] fields = der(
                SEQUENCE,
                der(VERSION, der(INTEGER, new byte[] {2})),
                der(INTEGER, new byte[] {1}),
                ECDSA_WITH_SHA256,
                NAME.getEncoded(),
                always,
                NAME.getEncoded(),
                keys.getPublic().getEncoded(),
                der(EXTENSIONS, der(SEQUENCE, IS_AUTHORITY, hosts)));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(fields);
        byte[] signed = der(SEQUENCE, fields, ECDSA_WITH_SHA256, der(BIT_STRING, new byte[1], signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
    }

    private static byte[] generalName(String host) {
        try {
            return der(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress());
        } catch (IllegalArgumentException name) {
            return der(DNS_NAME, host.getBytes(US_ASCII));
        }
    }

    /** A value of less than 64 KiB with its tag and its length. */
    private static byte[] der(int tag, byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) length += part.length;
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) out.writeBytes(new byte[] {(byte) 0x82, (byte) (length >> 8)});
        else if (length > 0x7f) out.write(0x81);
        out.write(length);
        for (byte[] part : parts) out.writeBytes(part);
        return out.toByteArray();
    }

    /** Gives the generator of keys the same bytes on every node. */
    @SuppressWarnings("serial") // never serialized
    private static final class DerivedBytes extends SecureRandom {
        private final UnaryOperator<byte[]> mac;
        private ByteBuffer block = ByteBuffer.allocate(0);
        private int blocks;

        DerivedBytes(UnaryOperator<byte[]> mac) {
            this.mac = mac;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            for (int i = 0; i < bytes.length; i++) {
                if (!block.hasRemaining())
                    block = ByteBuffer.wrap(mac.apply(("mobula key for TLS " + blocks++).getBytes(US_ASCII)));
                bytes[i] = block.get();
            }
        }
    }
}
