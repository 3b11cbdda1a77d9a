package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says which source owns a workflow or a deployment.
 *
 * @param source a name that a user has chosen, or a place that begins with its kind and a colon, such as {@code git:}
 * @param file the place of the file with the definition; empty for a program
 * @param pools the pools that a workflow's file uses, sorted by name. A name may come with several sizes
 * @param deployed the applied state of a deployment; empty during a deploy
 * @param environment the environment that the last apply of a workflow has chosen
 */
@StoredRecord(22)
public record Claim(
        @Field(1) String source,
        @Field(2) Optional<String> file,
        @Field(3) List<Pool> pools,
        @Field(4) Optional<Deployed> deployed,
        @Field(5) Optional<String> environment) {
    public enum Kind {
        WORKFLOW,
        DEPLOYMENT;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String stream(String name) {
            return Streams.CLAIM.of(word(), name);
        }
    }

    public record Pool(@Field(1) String name, @Field(2) PoolShares.Size size) {}

    /**
     * The state of a deployment after an apply.
     *
     * @param hash identifies its keys, code, files, model and secrets
     * @param version the number of the version that the apply has made
     */
    public record Deployed(@Field(1) String hash, @Field(2) Optional<Long> version) {}

    public Claim(String source, Optional<String> file) {
        this(source, file, List.of(), Optional.empty(), Optional.empty());
    }

    public static Header<Claim> find(RecordJournal journal, Kind kind, String name) {
        return journal.header(kind.stream(name), Claim.class);
    }

    /** The claims of one kind, by the names of their definitions. */
    public static SortedMap<String, Claim> all(RecordJournal journal, Kind kind) {
        return byName(journal, kind.stream(""));
    }

    /** The claim that a workflow had when it was last pruned or unregistered. It may have a new one. */
    public static Optional<Claim> former(RecordJournal journal, String workflow) {
        return journal.header(Streams.FORMER_CLAIM.of(workflow), Claim.class).value();
    }

    /** All {@linkplain #former former} claims, by the names of their workflows. */
    public static SortedMap<String, Claim> allFormer(RecordJournal journal) {
        return byName(journal, Streams.FORMER_CLAIM.of());
    }

    private static SortedMap<String, Claim> byName(RecordJournal journal, String prefix) {
        var all = new TreeMap<String, Claim>();
        for (Header<Claim> header : journal.headers(prefix, Claim.class))
            header.value().ifPresent(claim -> all.put(header.stream().substring(prefix.length()), claim));
        return all;
    }

    /** Whether a user has chosen the name of the source. */
    public boolean isNamed() {
        return !source.contains(":");
    }

    public Claim withPools(List<Pool> used) {
        return new Claim(source, file, used, deployed, environment);
    }

    public Claim withEnvironment(Optional<String> chosen) {
        return new Claim(source, file, pools, deployed, chosen);
    }

    public Claim withDeployed(Deployed state) {
        return new Claim(source, file, pools, Optional.of(state), environment);
    }
}
