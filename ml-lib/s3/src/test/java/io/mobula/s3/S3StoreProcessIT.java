package io.mobula.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.data.DataTable;
import io.mobula.data.IfExists;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.trigger.files.SeaweedServer;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.AssetLocation;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Catalog;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import io.mobula.workflow.spi.StorageModule;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** The contract against a real server. Every client has a loopback endpoint, a region and fixed credentials. */
@Tag("pipeline")
public class S3StoreProcessIT extends ArtifactStoreContract {
    private static final String BUCKET = "artifacts";
    private static final String REGION = "us-east-1";
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final int ROWS = 20_000;

    record Place(long id, String town) {}

    public static final class RightKeys implements AwsCredentialsProvider {
        @Override
        public AwsCredentials resolveCredentials() {
            return AwsBasicCredentials.create(SeaweedServer.ACCESS_KEY, SeaweedServer.SECRET_KEY);
        }
    }

    public static final class WrongKeys implements AwsCredentialsProvider {
        @Override
        public AwsCredentials resolveCredentials() {
            return AwsBasicCredentials.create(SeaweedServer.ACCESS_KEY, "wrong-secret-key");
        }
    }

    private static Optional<SeaweedServer> server = Optional.empty();

    private final String prefix = UUID.randomUUID().toString();

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        Optional<Path> program = SeaweedServer.program();
        assumeTrue(program.isPresent(), "The S3 tests need SeaweedFS: put weed on the PATH, or set -Dtests.weed=FILE");
        SeaweedServer started = SeaweedServer.start(program.get(), data);
        server = Optional.of(started);
        for (long startNanos = System.nanoTime(); ; Thread.sleep(200)) {
            try {
                if (client().listBuckets().buckets().isEmpty()) client().createBucket(bucket -> bucket.bucket(BUCKET));
                client().putObject(put -> put.bucket(BUCKET).key("ready"), RequestBody.fromString("yes"));
                return;
            } catch (SdkException starting) {
                if (!started.process().isAlive() || System.nanoTime() - startNanos > START_LIMIT.toNanos())
                    throw new AssertionError("SeaweedFS has not started: " + Files.readString(started.log()), starting);
            }
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server.isPresent()) server.get().stop();
    }

    @Test
    void aFileCopiesToAndFromS3WithKeysFromSecrets(@TempDir Path folder) throws IOException {
        String text = """
                name: copy
                steps:
                  make: {shell: "head -c 34000000 /dev/urandom"}
                  put: {s3: {put: "ROOT/a b+é.bin", content: "${{ steps.make }}", ACCESS}, retry: 0}
                  save: {s3: {get: "${{ steps.put.url }}", file: FOLDER/new/a, ACCESS}}
                  again: {s3: {put: ROOT/b, file: FOLDER/new/a, ACCESS}, after: save}
                  get: {s3: {get: "${{ steps.again.url }}", ACCESS}}
                  same: {command: [cmp, a, b], write: {a: "${{ steps.make }}", b: "${{ steps.get }}"}}
                  delete: {s3: {delete: ROOT/b, ACCESS}, after: same}
                  list: {s3: {list: ROOT/, ACCESS}, after: delete}
                """;
        String root = "s3://" + BUCKET + "/" + prefix;
        String access = "region: " + REGION + ", endpoint: '" + endpoint() + "', credentials: {key-id: id, key: key}";
        var copy = WorkflowFile.load(Files.writeString(
                folder.resolve("w.yaml"),
                text.replace("ROOT", root).replace("ACCESS", access).replace("FOLDER", folder.toString())));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("journal")))) {
            mobula.secrets().set("id", SeaweedServer.ACCESS_KEY);
            mobula.secrets().set("key", SeaweedServer.SECRET_KEY);
            assertEquals(
                    List.of(Map.of(
                            "url", root + "/a b+é.bin", "name", "a b+é.bin", "path", "a b+é.bin", "size", 34_000_000L)),
                    Workflows.on(mobula).start(copy, Map.of()).result());
            for (var slip : Map.of(
                            "list: '%s/*.bin'", "no pattern",
                            "delete: '%s/*'", "no pattern",
                            "get: '%s/b', file: /in/", "names a folder")
                    .entrySet()) {
                Path file = Files.writeString(
                        folder.resolve("slip.yaml"),
                        "{name: slip, steps: {a: {retry: 0, s3: {"
                                + slip.getKey().replace("%s", root) + ", " + access + "}}}}");
                String message = String.valueOf(assertThrows(
                                RuntimeException.class,
                                () -> Workflows.on(mobula)
                                        .start(WorkflowFile.load(file), Map.of())
                                        .result())
                        .getMessage());
                assertTrue(message.contains(slip.getValue()), message);
            }
            mobula.secrets().set("key", "wrong-secret-key");
            String refused = String.valueOf(
                    assertThrows(WorkflowException.class, Workflows.on(mobula).start(copy, Map.of())::result)
                            .getMessage());
            assertTrue(refused.contains("Check the credentials of the step"), refused);
        }
    }

    @Test
    void oneWorkflowRunsOnAFolderAndOnS3(@TempDir Path folder) throws IOException {
        Workflow<Void, String> read = Workflow.define(
                "read",
                Void.class,
                (w, _) -> w.task("read")
                        .cache(Cache.forTime(Duration.ofDays(1)))
                        .reads("raw")
                        .run(() -> contents(Catalog.input("raw").path())));
        Catalog local = Catalog.at(folder.toString()).with("raw", AssetLocation.of("raw.txt"));
        Catalog remote = local.root("s3://" + BUCKET + "/" + prefix);
        Files.writeString(folder.resolve("raw.txt"), "on disk");
        var before = (Properties) System.getProperties().clone();
        System.setProperty("aws.endpointUrlS3", endpoint().toString());
        System.setProperty("aws.accessKeyId", SeaweedServer.ACCESS_KEY);
        System.setProperty("aws.secretAccessKey", SeaweedServer.SECRET_KEY);
        System.setProperty("aws.disableEc2Metadata", "true");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("journal")));
                S3Client client = client()) {
            assertEquals(
                    "on disk",
                    Workflows.on(mobula).start(read.catalog(local), null).result());
            for (String text : List.of("first", "other")) {
                client.putObject(put -> put.bucket(BUCKET).key(prefix + "/raw.txt"), RequestBody.fromString(text));
                assertEquals(
                        text,
                        Workflows.on(mobula).start(read.catalog(remote), null).result());
            }
        } finally {
            System.setProperties(before);
        }
    }

    private static String contents(String path) throws IOException {
        Location file = Location.of(path);
        try (var in = StorageModule.filesAt(file).open(file).orElseThrow()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aTriggerSeesAllNewObjectsOverSeveralPages(@TempDir Path folder) throws InterruptedException {
        String location = "s3://" + BUCKET + "/" + prefix + " ü+/";
        Trigger trigger = Trigger.files("objects", location)
                .endpoint(endpoint())
                .credentials("id", "key")
                .matching("*.csv")
                .pollEvery(Duration.ofSeconds(1));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                S3Client client = client()) {
            mobula.secrets().set("id", SeaweedServer.ACCESS_KEY);
            mobula.secrets().set("key", "wrong-secret-key");
            Triggers triggers = Triggers.on(mobula);
            triggers.set(
                    trigger,
                    Workflow.durable("names", Void.class, (w, _) -> w.cause().files()));
            while (triggers.status("objects").problem().isEmpty()) Thread.sleep(100);
            assertTrue(triggers.status("objects").problem().contains("403"), triggers.status("objects")::problem);

            for (int i = 0; i <= 1_000; i++) {
                String key = prefix + " ü+/" + (i < 1_000 ? i + ".txt" : "z/a b+ü&.csv");
                client.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromString("x"));
            }
            mobula.secrets().set("key", SeaweedServer.SECRET_KEY);
            while (triggers.status("objects").history().isEmpty()) Thread.sleep(100);
            assertEquals(
                    List.of(location + "z/a b+ü&.csv"),
                    Workflows.on(mobula).find("names-1").orElseThrow().result());
        }
    }

    /** The nodes have neither the two modules nor the server's address. Both travel from the program. */
    @Test
    @Tag("slow")
    void tasksOnOtherNodesReadAndWriteTables() throws Exception {
        Path local = Files.writeString(folder.resolve("in.csv"), "id,town\n" + rows());
        String start = "s3://" + BUCKET + "/" + prefix + " ü+/";
        var before = (Properties) System.getProperties().clone();
        try (var cluster = ClusterWithKeys.start(folder.resolve("cluster"));
                Mobula mobula = cluster.connect()) {
            System.setProperty("aws.endpointUrlS3", endpoint().toString());
            System.setProperty("aws.accessKeyId", SeaweedServer.ACCESS_KEY);
            System.setProperty("aws.secretAccessKey", SeaweedServer.SECRET_KEY);
            Location root = Location.of(start);
            StorageModule.filesAt(root).put(root.resolve("in.csv"), local);
            DataTable table = DataTable.csv(start + "*.csv").shardSize(new Bytes(100_000));

            assertEquals(ROWS, table.writeParquet(mobula, start + "a"));
            assertTrue(DataTable.files(start + "a").count(mobula) > 1);
            assertEquals(ROWS, DataTable.parquet(start + "a").writeJsonLines(mobula, start + "b.gz"));
            assertEquals(ROWS, DataTable.jsonLines(start + "b.gz").writeCsv(mobula, start + "a", IfExists.REPLACE));

            assertEquals(
                    rows(),
                    DataTable.csv(start + "a").toList(mobula, Place.class).stream()
                            .map(place -> place.id() + "," + place.town() + "\n")
                            .collect(Collectors.joining()));
            assertEquals(
                    List.of(),
                    StorageModule.filesAt(root)
                            .list(root.resolve("a"), FileSystem.ANY_DEPTH, path -> path.startsWith("_")),
                    "drafts and the marker are deleted");
        } finally {
            System.setProperties(before);
        }
    }

    private static String rows() {
        return IntStream.range(0, ROWS).mapToObj(i -> i + ",Köln " + i + "\n").collect(Collectors.joining());
    }

    private static URI endpoint() {
        return server.orElseThrow().endpoint();
    }

    /** Amazon's own client, as the reference for what the server holds. */
    private static S3Client client() {
        return S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .region(Region.of(REGION))
                .defaultsMode(DefaultsMode.STANDARD)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .credentialsProvider(new RightKeys())
                .endpointOverride(endpoint())
                .forcePathStyle(true)
                .build();
    }

    private static String key(String location) {
        return URI.create(location).getPath().substring(1);
    }

    private S3Store store(String bucket, Class<? extends AwsCredentialsProvider> keys) {
        return S3Store.of(URI.create("s3://" + bucket + "/" + prefix), REGION)
                .endpoint(endpoint())
                .credentials(keys);
    }

    @Override
    ArtifactStore store() {
        return store(BUCKET, RightKeys.class);
    }

    @Override
    List<String> locations() {
        return client().listObjectsV2(list -> list.bucket(BUCKET).prefix(prefix)).contents().stream()
                .map(object -> "s3://" + BUCKET + "/" + object.key())
                .toList();
    }

    @Override
    void overwrite(String location, String text) {
        client().putObject(put -> put.bucket(BUCKET).key(key(location)), RequestBody.fromString(text));
    }

    @Override
    void delete(String location) {
        client().deleteObject(delete -> delete.bucket(BUCKET).key(key(location)));
    }

    @Test
    void wrongCredentialsAreReportedWithoutThem() {
        IOException refused = assertThrows(
                IOException.class, () -> store(BUCKET, WrongKeys.class).saveJson("number", 1));
        assertTrue(
                refused.getMessage()
                        .matches(".*403 SignatureDoesNotMatch \\(.+\\)\\. Check the credentials of WrongKeys.*"),
                refused::getMessage);
        assertFalse(refused.getMessage().contains("-key"), refused::getMessage);
        assertNull(refused.getCause());
    }

    @Test
    void aRunRecordsTheStoreButNoCredentials() throws IOException {
        Path runs = folder.resolve("mobula");
        Workflow<ArtifactStore, Integer> job = Workflow.<ArtifactStore, Integer>durable(
                "job", (w, store) -> w.task("save", () -> store.saveJson("n", 1).load()));
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(runs))) {
            Workflows.on(mobula).start(job, store()).result();
        }
        var recorded = new StringBuilder();
        try (var files = Files.walk(runs)) {
            for (Path file : files.filter(Files::isRegularFile).toList())
                recorded.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        assertTrue(recorded.indexOf(prefix) >= 0);
        assertTrue(recorded.indexOf(SeaweedServer.ACCESS_KEY) < 0 && recorded.indexOf(SeaweedServer.SECRET_KEY) < 0);
    }
}
