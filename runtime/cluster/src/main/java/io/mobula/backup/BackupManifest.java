package io.mobula.backup;

import io.mobula.code.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

/**
 * The description of a backup, which is the last file of its archive.
 *
 * @param time the backup has everything that was acknowledged before this time
 * @param protocol the protocol version of the release that has written it
 * @param tokenCheck recognizes the cluster's token, and does not reveal it
 * @param contents a hash of the names and the hashes of all other files
 * @param lostValues the number of values that no node had any more
 */
public record BackupManifest(
        UUID cluster,
        Instant time,
        String release,
        int protocol,
        String tokenCheck,
        String contents,
        int values,
        int lostValues) {
    public static String checkOf(String token) {
        return Sha256.of(("token of a backup:" + token).getBytes(StandardCharsets.UTF_8));
    }

    public boolean isOfToken(String token) {
        return tokenCheck.equals(checkOf(token));
    }
}
