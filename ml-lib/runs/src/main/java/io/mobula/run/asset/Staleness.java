package io.mobula.run.asset;

import io.mobula.run.log.CodeKey;
import io.mobula.run.log.HashInput;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.StoredPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which assets and partitions are stale, and why. Each is named by its {@link AssetAddress}. Pure.
 *
 * <p>Cost: linear in those that are asked for, all that they were made from, and the links between them, also with cycles.
 */
public final class Staleness {
    /** The subject of {@link Kind#TOO_OLD} for a partition that may lack the rest of its period. */
    public static final String EARLY = "it was made before its period ended";

    /** The kinds of {@code AssetStatus.Reason}, which describes them. */
    public enum Kind {
        CHECK_FAILED,
        INPUT_CHANGED,
        CODE_CHANGED,
        TOO_OLD,
        INPUT_STALE,
        STEP_CHANGED,
        FILES_CHANGED,
        FORCED
    }

    /**
     * One reason why an asset is stale.
     *
     * @param subject the name of the check, input or workflow; empty or {@link #EARLY} for {@link Kind#TOO_OLD};
     *     a phrase for {@link Kind#STEP_CHANGED} and {@link Kind#FILES_CHANGED}
     */
    public record Reason(Kind kind, String subject) {
        private String describe(Optional<String> maxAge) {
            return switch (kind) {
                case CHECK_FAILED -> "check '" + subject + "' has failed";
                case INPUT_CHANGED -> "input " + subject + " has a newer version";
                case CODE_CHANGED ->
                    "its step has other code, settings, variables or locations in the registered workflow " + subject;
                case TOO_OLD -> subject.isEmpty() ? "it is older than " + maxAge.orElse("its limit") : subject;
                case INPUT_STALE -> "input " + subject + " is stale or blocked";
                case STEP_CHANGED, FILES_CHANGED -> subject;
                case FORCED -> "a forced refresh asks for it";
            };
        }
    }

    /** The facts that the rules need. */
    public interface Records {
        long nowMillis();

        /** The newest version at an address. */
        Optional<StoredVersion> current(String address);

        /** The addresses that a step with this partition reads of an input, whether or not they have versions. */
        List<String> mapped(String input, InputMapping mapping, Optional<StoredPartition> reader);

        /** The digest that the registered workflow has for this key. */
        Optional<String> registeredCode(String workflow, CodeKey codeKey);

        /** One phrase for each fact in which a new run would differ from this producer of the asset. */
        default List<String> differences(String asset, Producer producer) {
            return List.of();
        }

        /** Whether those differences replace the comparison of the {@linkplain #registeredCode registered code}. */
        default boolean comparesReachedCode(String asset, Producer producer) {
            return false;
        }

        /** For each address whose files {@link #current} could not read, the cause. */
        default Map<String, String> unreadable() {
            return Map.of();
        }

        /** A registered workflow that produces the asset. */
        default Optional<String> producingWorkflow(String asset) {
            return Optional.empty();
        }
    }

    private Staleness() {}

    /**
     * The reasons in words. {@link Kind#CODE_CHANGED} is left out beside a {@link Kind#STEP_CHANGED}, which says what
     * differs.
     *
     * @param maxAge the asset's limit in words
     */
    public static List<String> describe(Collection<Reason> reasons, Optional<String> maxAge) {
        boolean hasDetails = reasons.stream().anyMatch(reason -> reason.kind == Kind.STEP_CHANGED);
        return reasons.stream()
                .filter(reason -> reason.kind != Kind.CODE_CHANGED || !hasDetails)
                .map(reason -> reason.describe(maxAge))
                .toList();
    }

    /**
     * Returns the reasons of each wanted address that has a version, and of those that it was made from. They are none if it
     * is fresh. An input without a version makes nothing stale, but a missing partition does.
     */
    public static Map<String, List<Reason>> of(Collection<String> wanted, Records records) {
        var reasons = new LinkedHashMap<String, List<Reason>>();
        var readers = new HashMap<String, List<String>>();
        var stale = new ArrayDeque<String>();
        var seen = new HashSet<>(wanted);
        for (var open = new ArrayDeque<>(wanted); !open.isEmpty(); ) {
            String address = open.remove();
            StoredVersion made = records.current(address).orElse(null);
            if (made == null) {
                if (AssetAddress.key(address).isPresent()) stale.add(address);
                continue;
            }
            var own = new ArrayList<>(own(made, records));
            for (String input : made.inputs().keySet()) {
                if (own.contains(new Reason(Kind.INPUT_CHANGED, input))) continue;
                for (String source : sources(made, input, records)) {
                    readers.computeIfAbsent(source, _ -> new ArrayList<>()).add(address);
                    if (seen.add(source)) open.add(source);
                }
            }
            reasons.put(address, own);
            if (!own.isEmpty()) stale.add(address);
        }
        while (!stale.isEmpty()) {
            String input = stale.remove();
            var reason = new Reason(Kind.INPUT_STALE, AssetAddress.asset(input));
            for (String reader : readers.getOrDefault(input, List.of())) {
                List<Reason> own = Objects.requireNonNull(reasons.get(reader));
                if (own.isEmpty()) stale.add(reader);
                if (!own.contains(reason)) own.add(reason);
            }
        }
        return reasons;
    }

    /** The reasons that making this version again would remove: all but {@link Kind#INPUT_STALE}. */
    public static List<Reason> own(StoredVersion made, Records records) {
        var own = new ArrayList<Reason>();
        for (CheckResult check : made.report().checks())
            if (check.blocks()) own.add(new Reason(Kind.CHECK_FAILED, check.name()));
        made.inputs().forEach((input, read) -> {
            if (version(sources(made, input, records), made.partition(), records)
                    .filter(now -> !now.equals(read))
                    .isPresent()) own.add(new Reason(Kind.INPUT_CHANGED, input));
        });
        made.producer().ifPresent(step -> own.addAll(changesOfStep(made, step, records)));
        made.flaw().map(Staleness::reason).ifPresent(own::add);
        Optional.ofNullable(records.unreadable().get(made.address()))
                .ifPresent(cause -> own.add(new Reason(
                        Kind.FILES_CHANGED, "its state is unknown, because its files cannot be read: " + cause)));
        // A reader has only found these files, so nobody knows the code and the inputs that they were made from.
        if (made.producer().isEmpty() && made.report().location().isPresent())
            records.producingWorkflow(made.asset())
                    .ifPresent(workflow -> own.add(new Reason(Kind.CODE_CHANGED, workflow)));
        if (made.isTooOld(records.nowMillis()))
            own.add(new Reason(Kind.TOO_OLD, made.isIncomplete(records.nowMillis()) ? EARLY : ""));
        return own;
    }

    private static List<Reason> changesOfStep(StoredVersion made, Producer step, Records records) {
        var changes = new ArrayList<Reason>();
        List<String> moved = moved(made, step, records);
        List<String> differences = records.differences(made.asset(), step);
        boolean hasOtherCode = records.registeredCode(step.workflow(), CodeKey.ofCode(step.step(), made.asset()))
                .filter(code -> !code.equals(step.code()))
                .filter(_ -> !differences.isEmpty() || !records.comparesReachedCode(made.asset(), step))
                .isPresent();
        if (hasOtherCode || !moved.isEmpty()) changes.add(new Reason(Kind.CODE_CHANGED, step.workflow()));
        for (String phrase : differences) changes.add(new Reason(Kind.STEP_CHANGED, phrase));
        for (String asset : moved)
            changes.add(new Reason(Kind.STEP_CHANGED, "the location or format of " + asset + " has changed"));
        return changes;
    }

    private static Reason reason(StoredVersion.Flaw flaw) {
        return switch (flaw) {
            case FILES_GONE -> new Reason(Kind.FILES_CHANGED, "its files are gone");
            case FILES_CHANGED -> new Reason(Kind.FILES_CHANGED, "its files have changed since its step made them");
            case UNDONE -> new Reason(Kind.FILES_CHANGED, "its step was undone");
            case FORCED -> new Reason(Kind.FORCED, "");
        };
    }

    /** Those of the asset and its inputs that the registered workflow has at another place. */
    private static List<String> moved(StoredVersion made, Producer step, Records records) {
        return Stream.concat(Stream.of(made.asset()), made.inputs().keySet().stream())
                .distinct()
                .filter(asset -> made.place(asset)
                        .flatMap(then -> records.registeredCode(step.workflow(), CodeKey.ofPlace(step.step(), asset))
                                .filter(now -> !now.equals(then.code())))
                        .isPresent())
                .toList();
    }

    static List<String> sources(StoredVersion made, String input, Records records) {
        InputMapping mapping = made.mappings().getOrDefault(input, InputMapping.MATCHING);
        return isUpdate(made.asset(), input, mapping) ? List.of() : records.mapped(input, mapping, made.partition());
    }

    /** Whether a step reads what it then replaces. It has read the version before its own, so that input never counts. */
    public static boolean isUpdate(String output, String input, InputMapping mapping) {
        return input.equals(output) && mapping.kind() != InputMapping.Kind.PREVIOUS;
    }

    /** Whether these addresses of one input are just the asset, or just the partition with the reader's key. */
    public static boolean isOneToOne(List<String> addresses, Optional<StoredPartition> reader) {
        return addresses.size() == 1
                && AssetAddress.key(addresses.getFirst())
                        .filter(key -> !reader.map(StoredPartition::key).equals(Optional.of(key)))
                        .isEmpty();
    }

    /** One version for all that a step reads of an input. Empty if none of it has a version. */
    public static Optional<String> version(List<String> addresses, Optional<StoredPartition> reader, Records records) {
        List<StoredVersion> made = addresses.stream()
                .flatMap(address -> records.current(address).stream())
                .toList();
        if (made.isEmpty()) return Optional.empty();
        if (isOneToOne(addresses, reader)) return Optional.of(made.getFirst().version());
        return Optional.of(StoredVersion.digest(
                new HashInput().list(made, (out, one) -> out.text(one.address()).text(one.version()))));
    }
}
