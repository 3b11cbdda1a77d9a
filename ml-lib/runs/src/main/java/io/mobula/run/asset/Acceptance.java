package io.mobula.run.asset;

import io.mobula.run.log.CodeKey;
import io.mobula.run.reads.ReadCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Gives stale versions the fingerprint that a new run would have, so that they are fresh without one. Their data and their
 * versions stay. A failed check, an age, a moved asset and changed files of the asset itself cannot be accepted.
 *
 * @param reader has looked at the files
 */
public record Acceptance(AssetReader reader, ReadCheck files) {
    /** Returns the addresses that had a reason which could be accepted. */
    public List<String> accept(List<String> addresses) {

        var changes = new LinkedHashMap<StoredVersion, StoredVersion>();
        for (String address : addresses)
            reader.current(address)
                    .filter(made -> made.producer().isPresent())
                    .ifPresent(made -> accepted(made).ifPresent(now -> changes.put(made, now)));
        reader.recordFindings();
        var store = new AssetStore(reader.journal());
        var accepted = new ArrayList<String>();
        changes.forEach((made, now) -> {
            if (store.correct(made, now)) accepted.add(made.address());
        });
        return accepted;
    }

    private Optional<StoredVersion> accepted(StoredVersion made) {
        Producer old = made.producer().orElseThrow();
        String code = reader.registeredCode(old.workflow(), CodeKey.ofCode(old.step(), made.asset()))
                .orElse(old.code());
        var inputs = new LinkedHashMap<>(made.inputs());
        inputs.replaceAll(
                (input, read) -> Staleness.version(Staleness.sources(made, input, reader), made.partition(), reader)
                        .orElse(read));
        StoredVersion now = made.withInputs(inputs)
                .withProducer(
                        reader.wanted().accepting(made.asset(), old, files).withCode(code));
        return Optional.of(now).filter(_ -> !Staleness.own(now, reader).equals(Staleness.own(made, reader)));
    }
}
