package io.mobula.python.project;

import io.mobula.api.error.ValueException;
import io.mobula.run.host.CurrentRun;
import io.mobula.run.log.HashInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * The things that this node has of a Python program. A node saves this record for work that outlasts the program.
 *
 * @param interpreter one with the program's packages
 * @param original the top of the project on the program's machine
 * @param top that folder, or this node's copy
 * @param withheld as in {@link ProgramFiles#withheld}
 */
public record NodeView(
        Optional<String> interpreter,
        String original,
        String top,
        Map<String, String> variables,
        List<String> withheld,
        String remedy) {
    private static final String FILE = "view.json";
    private static final String ENCRYPTED = "view.encrypted";

    public boolean isCopy() {
        return !top.equals(original);
    }

    /** Adds the variables. Those of the launch itself belong to its interpreter, so they stay. */
    public Launch applyTo(Launch base, Path folder) {
        var all = new TreeMap<>(variables);
        all.put("PATH", PackedProject.before(base.interpreter().resolveSibling(""), System.getenv("PATH")));
        all.putAll(base.variables());
        Optional.ofNullable(variables.get(Launch.MODULE_PATH)).ifPresent(path -> all.put(Launch.MODULE_PATH, path));
        return new Launch(base.interpreter(), folder, base.preload(), all, base.program());
    }

    /**
     * Call it in a task.
     *
     * @param ofUser the names of the variables that may hold passwords. Their values are encrypted like a secret
     */
    public void save(String program, Set<String> ofUser) throws IOException, InterruptedException {
        var open = new TreeMap<>(variables);
        open.keySet().removeAll(ofUser);
        var _ = NodeCache.ofUser().get("code", key(program), FILE, folder -> {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.write(folder.resolve(FILE), with(open).toBytes());
            if (!ofUser.isEmpty())
                Files.write(
                        folder.resolve(ENCRYPTED), CurrentRun.storageOfThread().encrypt(toBytes()));
        });
    }

    private NodeView with(Map<String, String> others) {
        return new NodeView(interpreter, original, top, others, withheld, remedy);
    }

    private byte[] toBytes() {
        return JsonMapper.shared().writeValueAsBytes(this);
    }

    /** Without the key, as after a change of the token, it lacks the user's variables. A worker notices a read of one. */
    public static Optional<NodeView> saved(String program) throws IOException {
        Optional<Path> file = NodeCache.ofUser().find("code", key(program), FILE);
        if (file.isEmpty()) return Optional.empty();
        byte[] json = Files.readAllBytes(file.get());
        Path encrypted = file.get().resolveSibling(ENCRYPTED);
        try {
            if (Files.exists(encrypted)) json = CurrentRun.storageOfThread().decrypt(Files.readAllBytes(encrypted));
        } catch (ValueException unreadable) {
            System.err.println("mobula: This work lacks its program's variables. " + unreadable.detail());
        }
        return Optional.of(JsonMapper.shared().readValue(json, NodeView.class));
    }

    private static String key(String program) {
        return new HashInput().text(FILE).text(program).sha256();
    }
}
