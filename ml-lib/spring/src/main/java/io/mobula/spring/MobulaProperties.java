package io.mobula.spring;

import io.mobula.api.ConnectOptions;
import io.mobula.api.ConnectOptions.Mode;
import io.mobula.api.ConnectOptions.TaskOutput;
import io.mobula.api.spi.SimilarWord;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties {@code mobula.*}. They are named after Mobula's environment variables, so that Spring reads
 * {@code MOBULA_DIR} as {@code mobula.dir}.
 *
 * @param address Addresses of nodes as host:port. Default: the hosts of the cluster's folder, else this JVM.
 * @param token Token for the cluster. Default: the file "token" in the cluster's folder.
 * @param project Project of the application's work.
 * @param dir Folder with the cluster's token and CA, or with the runs of an embedded node. Default: ~/.mobula.
 * @param strict Whether an embedded node behaves like a cluster, to find errors in tests.
 * @param logToDriver Whether the application prints the output of its tasks.
 * @param weight Share of busy nodes, relative to other programs.
 * @param quota Largest part of each node that the application may use.
 * @param shutdownTimeout Longest wait for unfinished tasks when the application stops.
 */
@ConfigurationProperties(prefix = "mobula", ignoreUnknownFields = false)
record MobulaProperties(
        @DefaultValue List<String> address,
        @Nullable String token,
        @Nullable String project,
        @Nullable String dir,
        boolean strict,
        @DefaultValue("true") boolean logToDriver,
        @DefaultValue("1") double weight,
        @DefaultValue("1") double quota,
        @DefaultValue("20s") Duration shutdownTimeout) {
    private static final String PREFIX = "mobula.";

    MobulaProperties {
        if (shutdownTimeout.isNegative())
            throw new IllegalArgumentException("mobula.shutdown-timeout is negative. Set it to 0s or more");
    }

    /**
     * Spring does not check the names of system properties, and Mobula has others, such as {@code mobula.job.name}. So
     * only a name that is close to a known one is refused.
     */
    static void refuseMisspelt(Set<String> systemProperties) {
        List<String> known = Stream.of(MobulaProperties.class.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        for (String property : systemProperties) {
            if (!property.startsWith(PREFIX)) continue;
            String name = property.substring(PREFIX.length()).replaceAll("[-_]", "");
            String meant = SimilarWord.to(name, known).orElse(name);
            if (!meant.equalsIgnoreCase(name))
                throw new IllegalArgumentException(
                        "The system property " + property + " is unknown. Did you mean " + PREFIX + meant + "?");
        }
    }

    ConnectOptions connectOptions() {
        var options = new ConnectOptions(
                given(String.join(",", address)),
                given(token),
                given(dir).map(Path::of),
                strict ? Mode.STRICT : Mode.SHARED,
                Optional.of(logToDriver ? TaskOutput.SHOWN : TaskOutput.LEFT_ON_NODES),
                weight,
                quota);
        return given(project).map(options::withProject).orElse(options);
    }

    /** An empty text counts as not set, as it does in Mobula's variables. */
    private static Optional<String> given(@Nullable String value) {
        return Optional.ofNullable(value).map(String::strip).filter(text -> !text.isEmpty());
    }

    /** Leaves out the token. */
    @Override
    public String toString() {
        return "MobulaProperties[address=" + address + ", project=" + project + "]";
    }
}
