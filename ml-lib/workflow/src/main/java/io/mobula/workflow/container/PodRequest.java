package io.mobula.workflow.container;

import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.log.Digests;
import io.mobula.run.log.HashInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The work of one pod.
 *
 * @param folder the folder of the program, in the folder of its process group
 * @param results the files and folders in it that the node needs afterwards
 * @param keepsAfterFailure whether the node also needs them if the program fails or is stopped
 */
public record PodRequest(
        ImageOptions image,
        List<String> words,
        Map<String, String> variables,
        Path folder,
        List<String> results,
        boolean keepsAfterFailure) {
    private static final Set<String> VARIABLES_OF_ATTEMPT = Set.of("MOBULA_ATTEMPT", ProcessVariables.JOB_TOKEN);

    public PodRequest {
        variables.forEach(Container::checkVariable);
        for (String name : variables.keySet())
            if (!image.usesEntrypoint() && !name.matches("[A-Za-z_]\\w*"))
                throw new IllegalArgumentException("A pod starts its program through sh, which may drop the variable "
                        + name + ". Use letters, digits and '_' in its name");
    }

    /** The folder of the process group. The program sees the pod's copy under the same path. */
    Path root() {
        return folder.resolveSibling("");
    }

    /** The files and folders in the {@link #root} that the program reads. */
    List<Path> inputs() throws IOException {
        return Stream.concat(Stream.of(folder), Mounts.filesBeside(folder, variables).stream())
                .toList();
    }

    /** Equal for two attempts if the second may take the result of the first. */
    String digest() throws IOException {
        var hash = new HashInput().list(words, HashInput::text);
        image.addCodeTo(hash);
        var lasting = new TreeMap<>(variables);
        lasting.keySet().removeAll(VARIABLES_OF_ATTEMPT);
        hash.map(lasting, (out, value) -> out.text(value.replace(root().toString(), "")));
        ArtifactTracker.find()
                .ifPresent(step -> hash.map(new TreeMap<>(step.partitions().versions()), HashInput::text));
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList())
                hash.text(folder.relativize(file).toString()).text(Digests.sha256Hex(file));
        }
        return hash.sha256();
    }
}
