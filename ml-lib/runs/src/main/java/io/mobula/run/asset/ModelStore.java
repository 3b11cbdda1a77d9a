package io.mobula.run.asset;

import io.mobula.api.spi.Transaction;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the numbered versions of models, and keeps their aliases and deployments as pins. Methods block.
 *
 * <p>Each recorded version of a model also appends to a stream of numbers, without a condition. The number of a version
 * is the rank of its first record there, so the journal's order decides, and writers never compete.
 */
public record ModelStore(RecordJournal journal) {
    /** The key of the metadata that makes a version one of a model. */
    public static final String MARK = "mobula.model";

    /** The prefix of the keys of metrics in the metadata of a version. */
    public static final String METRIC = "metric.";

    public static final String ALIAS = "alias:";
    public static final String DEPLOYMENT = "deployment:";

    /** @param pins those that are at this version */
    public record Numbered(int number, StoredVersion stored, List<Pin> pins) {
        /** The rest of the names of the pins that begin with the prefix. */
        public List<String> pinned(String prefix) {
            return pins.stream()
                    .map(Pin::name)
                    .filter(name -> name.startsWith(prefix))
                    .map(name -> name.substring(prefix.length()))
                    .toList();
        }
    }

    /** A record in the stream of numbers. */
    @StoredRecord(45)
    public record Recorded(@Field(1) String versionDigest) {}

    /** Gives a number to the version, if it is one of a model. */
    static void add(Transaction change, StoredVersion made) {
        if (!made.report().metadata().containsKey(MARK)) return;
        RecordJournal.append(change, Streams.MODEL.of(made.asset()), new Recorded(key(made)));
    }

    /** A prune keeps each snapshot whose id is in the journal, so the stream of numbers has only a digest of it. */
    private static String key(StoredVersion made) {
        return StoredVersion.digest(new HashInput().text(made.version()));
    }

    /** The names of all models that have a version, sorted. */
    public List<String> names() {
        String prefix = Streams.MODEL.of();
        return journal.listAll(prefix).stream()
                .map(stream -> stream.name().substring(prefix.length()))
                .filter(name -> !versions(name).isEmpty())
                .toList();
    }

    /** The kept and the pinned versions, each once and with its newest record. The one that was added last comes first. */
    public List<Numbered> versions(String model) {
        List<Pin> pins = new AssetPins(journal).list(model, "");
        var assets = new AssetStore(journal);
        var found = new LinkedHashMap<String, StoredVersion>();
        Stream.concat(
                        assets.versions(model).stream(),
                        pins.stream()
                                .map(pin -> assets.withChecks(pin.version()))
                                .sorted(Comparator.comparingLong(StoredVersion::recordedMillis)
                                        .reversed()))
                .filter(made -> made.report().metadata().containsKey(MARK))
                .forEach(made -> found.putIfAbsent(made.version(), made));
        return numbered(model, List.copyOf(found.values()), pins);
    }

    /** The versions that an alias has had, in the order of these moves. */
    public List<Numbered> versionsOf(String model, List<Pin> moves) {
        return numbered(model, moves.stream().map(Pin::version).toList(), List.of());
    }

    /** The numbers are read last, so they cover all these versions, unless the model was forgotten meanwhile. */
    private List<Numbered> numbered(String model, List<StoredVersion> versions, List<Pin> pins) {
        var numbers = new HashMap<String, Integer>();
        journal.read(
                Streams.MODEL.of(model),
                0,
                Recorded.class,
                one -> numbers.putIfAbsent(one.versionDigest(), numbers.size() + 1));
        var all = new ArrayList<Numbered>();
        for (StoredVersion made : versions) {
            Integer number = numbers.get(key(made));
            if (number == null) continue;
            all.add(new Numbered(
                    number,
                    made,
                    pins.stream()
                            .filter(pin -> pin.version().version().equals(made.version()))
                            .toList()));
        }
        return all;
    }

    /** Pins exactly these versions of a model for a deployment. */
    public void setDeployed(String model, String deployment, Set<Integer> numbers, long nowMillis) {
        var pins = new AssetPins(journal);
        String prefix = DEPLOYMENT + deployment + ":";
        var missing = new HashSet<>(numbers);
        for (Pin pin : pins.list(model, prefix))
            if (!missing.remove(Integer.valueOf(pin.name().substring(prefix.length())))) pins.delete(model, pin.name());
        for (Numbered version : missing.isEmpty() ? List.<Numbered>of() : versions(model))
            if (missing.contains(version.number()))
                pins.move(new Pin(prefix + version.number(), version.stored(), nowMillis, ""));
    }

    public static Map<String, Double> metrics(StoredVersion version) {
        var metrics = new TreeMap<String, Double>();
        version.report().metadata().forEach((key, value) -> {
            if (key.startsWith(METRIC) && value.matches("NaN|-?Infinity|-?\\d+(\\.\\d+)?(E-?\\d+)?"))
                metrics.put(key.substring(METRIC.length()), Double.valueOf(value));
        });
        return metrics;
    }
}
