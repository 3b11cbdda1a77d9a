package io.mobula.s3;

import static io.mobula.workflow.file.StepSetting.Type.ANY;
import static io.mobula.workflow.file.StepSetting.Type.SECRET;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;

import io.mobula.api.Secret;
import io.mobula.files.Location;
import io.mobula.files.s3.S3FileSystem;
import io.mobula.files.s3.S3Server;
import io.mobula.workflow.file.StepKind;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.StepValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The step {@code s3} of workflow files, which find it as a service. Internal. */
public final class S3Step implements StepKind {
    public S3Step() {}

    @Override
    public StepSetting schema() {
        return StepSetting.group(
                "s3",
                "Copies a file to or from S3, lists files, or deletes one.",
                StepSetting.of("get", TEXT, "The s3:// URL to read.").optional(),
                StepSetting.of("put", TEXT, "The s3:// URL to write.").optional(),
                StepSetting.of("list", TEXT, "The beginning of the s3:// URLs to list.")
                        .optional(),
                StepSetting.of("delete", TEXT, "The s3:// URL to delete.").optional(),
                StepSetting.of("content", ANY, "For put: an output, an answer, a file of a step, or any value.")
                        .optional(),
                StepSetting.of("file", TEXT, "For get and put: an absolute path on the node.")
                        .optional(),
                StepSetting.of("region", TEXT, "Default: that of the node.")
                        .fixed()
                        .optional(),
                StepSetting.of("endpoint", TEXT, "The URL of another server than Amazon's.")
                        .fixed()
                        .optional(),
                StepSetting.group(
                                "credentials",
                                "Default: those of the node.",
                                StepSetting.of("key-id", SECRET, "The secret with the id of the access key."),
                                StepSetting.of("key", SECRET, "The secret with the key."))
                        .optional());
    }

    private static String action(StepValues values) {
        return values.oneOf("get", "put", "list", "delete");
    }

    @Override
    public void check(StepValues values) {
        String action = action(values);
        if (action.equals("put")) {
            var _ = values.oneOf("content", "file");
        } else if (values.has("content")) throw new IllegalArgumentException("\"content\" belongs to \"put\"");
        else if (values.has("file") && !action.equals("get"))
            throw new IllegalArgumentException("\"file\" belongs to \"get\" or \"put\"");
        if (values.has("endpoint")) S3Store.checkEndpoint(values.text("endpoint"));
        String key = S3FileSystem.key(Location.of(values.text(action)));
        if (!action.equals("list") && (key.isEmpty() || key.endsWith("/")))
            throw new IllegalArgumentException(
                    "\"" + action + "\" needs the URL of one file. For a folder, use \"list\" and \"for-each\"");
        checkStaysInFolder(key);
        if (!values.has("file")) return;
        if (!Path.of(values.text("file")).isAbsolute())
            throw new IllegalArgumentException(
                    "\"file\" must be an absolute path. Pass the file of a step as \"content\"");
        if (values.text("file").endsWith("/"))
            throw new IllegalArgumentException("\"file\" names a folder. Add the name of the file");
        checkStaysInFolder(values.text("file"));
    }

    /** A value of the run must not lead out of the folder that the file names. */
    private static void checkStaysInFolder(String path) {
        if (("/" + path + "/").contains("/../"))
            throw new IllegalArgumentException("a path cannot have \"..\" as a part");
    }

    @Override
    public @Nullable Object run(StepValues values) throws IOException {
        Server usual = new S3Storage()
                .server(
                        values.has("region") ? values.text("region") : null,
                        values.has("endpoint") ? values.text("endpoint") : null);
        S3Server server = values.has("credentials") ? withKeys(usual, values.group("credentials")) : usual;
        String action = action(values);
        var files = new S3Files(new S3FileSystem(server), Location.of(values.text(action)));
        return switch (action) {
            case "get" -> values.has("file") ? files.get(Path.of(values.text("file"))) : files.get();
            case "put" ->
                values.has("file") ? files.put(Path.of(values.text("file"))) : files.put(values.content("content"));
            case "list" -> files.list();
            default -> {
                files.delete();
                yield null;
            }
        };
    }

    private static S3Server withKeys(Server usual, StepValues secrets) {
        var keys = new S3Server.Keys(
                Secret.read(secrets.text("key-id")).reveal().strip(),
                Secret.read(secrets.text("key")).reveal().strip(),
                Optional.empty());
        return new WithKeys(usual, Optional.of(keys));
    }

    private record WithKeys(Server usual, Optional<Keys> keys) implements S3Server {
        @Override
        public Bucket bucket(String name) throws IOException {
            return usual.bucket(name);
        }

        @Override
        public String keysName() {
            return "the credentials of the step";
        }

        @Override
        public int attempts() {
            return usual.attempts();
        }
    }
}
