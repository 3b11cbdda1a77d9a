package io.mobula.files.s3;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.files.FileSystem;
import io.mobula.files.FileSystemContract;
import io.mobula.files.Location;
import io.mobula.trigger.files.S3Access;
import io.mobula.trigger.files.SeaweedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract against a real server, which also judges the signatures. */
class S3FileSystemProcessIT extends FileSystemContract {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private static Optional<SeaweedServer> server = Optional.empty();

    private final Location folder = Location.of("s3://files/" + UUID.randomUUID() + " ü+");

    /** The first write that the server accepts also creates the bucket. */
    @BeforeAll
    static void start(@TempDir Path data) throws IOException, InterruptedException {
        Optional<Path> program = SeaweedServer.program();
        assumeTrue(program.isPresent(), "This test needs SeaweedFS: put weed on the PATH, or set -Dtests.weed=FILE");
        server = Optional.of(SeaweedServer.start(program.get(), data));
        for (long startNanos = System.nanoTime(); ; Thread.sleep(200)) {
            try {
                withKey(SeaweedServer.SECRET_KEY).write(Location.of("s3://files/ready"), out -> out.write(1));
                return;
            } catch (IOException starting) {
                if (System.nanoTime() - startNanos > START_LIMIT.toNanos()) throw starting;
            }
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server.isPresent()) server.get().stop();
    }

    private static FileSystem withKey(String key) {
        var access =
                new S3Access("us-east-1", server.orElseThrow().endpoint().toString(), SeaweedServer.ACCESS_KEY, key);
        return new S3FileSystem(access.server(name -> name, S3Server.USUAL_ATTEMPTS));
    }

    @Override
    protected FileSystem files() {
        return withKey(SeaweedServer.SECRET_KEY);
    }

    @Override
    protected Location folder() {
        return folder;
    }

    @Test
    void aLargeUploadWithAWrongKeyGetsTheReasonOfTheServer() {
        String message = assertThrows(
                        IOException.class,
                        () -> withKey("wrong-key").write(folder.resolve("a"), out -> out.write(new byte[15 << 20])))
                .getMessage();
        assertTrue(message.contains("403 SignatureDoesNotMatch"), message);
    }
}
