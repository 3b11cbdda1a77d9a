package io.mobula.api.spi;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Properties;

/**
 * The settings of a project.
 *
 * @param description one line of any text, which may be empty
 * @param weight the project's share of a busy node and of scarce storage, relative to other projects
 */
public record Project(ProjectName name, String description, int weight, Quota quota) {
    public static final int MAX_DESCRIPTION_LENGTH = 500;
    public static final int MAX_WEIGHT = 1_000;

    /** The most that all jobs of a project may use together, in the whole cluster. An empty amount has no limit. */
    public record Quota(Optional<BigDecimal> cpus, Optional<BigDecimal> gpus, Optional<Long> storageBytes) {
        public static final Quota NONE = new Quota(Optional.empty(), Optional.empty(), Optional.empty());

        private static final int MAX_AMOUNT = 1_000_000;

        public Quota {
            cpus.ifPresent(amount -> check(amount, "CPUs"));
            gpus.ifPresent(amount -> check(amount, "GPUs"));
            if (storageBytes.orElse(0L) < 0)
                throw new IllegalArgumentException("A quota of storage cannot be negative");
        }

        private static void check(BigDecimal amount, String resource) {
            if (amount.signum() < 0
                    || amount.compareTo(BigDecimal.valueOf(MAX_AMOUNT)) > 0
                    || amount.stripTrailingZeros().scale() > 2)
                throw new IllegalArgumentException(
                        "A quota of %s %s: it must be from 0 to %d, with at most two decimals"
                                .formatted(amount, resource, MAX_AMOUNT));
        }
    }

    public Project {
        if (description.length() > MAX_DESCRIPTION_LENGTH || description.chars().anyMatch(Character::isISOControl))
            throw new IllegalArgumentException(
                    "The description of a project is one line of up to " + MAX_DESCRIPTION_LENGTH + " characters");
        if (weight < 1 || weight > MAX_WEIGHT)
            throw new IllegalArgumentException("A weight of " + weight + ": it must be from 1 to " + MAX_WEIGHT);
    }

    /** A project with weight 1 and no quota. */
    public static Project named(ProjectName name) {
        return new Project(name, "", 1, Quota.NONE);
    }

    byte[] encode() {
        var fields = new Properties();
        fields.setProperty("description", description);
        fields.setProperty("weight", Integer.toString(weight));
        quota.cpus.ifPresent(amount -> fields.setProperty("cpus", amount.toPlainString()));
        quota.gpus.ifPresent(amount -> fields.setProperty("gpus", amount.toPlainString()));
        quota.storageBytes.ifPresent(bytes -> fields.setProperty("storage", bytes.toString()));
        var text = new StringWriter();
        try {
            fields.store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Reads a stream whose name begins with {@link Projects#PREFIX}. */
    public static Project decode(Journal.Stream stream) {
        var fields = new Properties();
        try {
            fields.load(new StringReader(new String(stream.header(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Project(
                Projects.nameOf(stream),
                fields.getProperty("description", ""),
                Integer.parseInt(fields.getProperty("weight", "1")),
                new Quota(
                        Optional.ofNullable(fields.getProperty("cpus")).map(BigDecimal::new),
                        Optional.ofNullable(fields.getProperty("gpus")).map(BigDecimal::new),
                        Optional.ofNullable(fields.getProperty("storage")).map(Long::valueOf)));
    }
}
