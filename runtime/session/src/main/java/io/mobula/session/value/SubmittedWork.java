package io.mobula.session.value;

import io.mobula.api.spi.BodyCode;
import io.mobula.core.message.Outcome;
import io.mobula.process.Cell;
import io.mobula.process.LocalWork;
import io.mobula.session.CellRef;
import io.mobula.session.CountedHandle;
import io.mobula.wire.EncodedWork;
import io.mobula.wire.value.Encoded;
import java.util.List;
import java.util.Optional;

/**
 * An encoded body in the process that submitted it.
 *
 * @param large the object that holds the captures if they are too large for a message
 * @param kept refs and actor holds that must stay reachable while the task is owned
 */
record SubmittedWork(
        BodyCode code,
        Encoded captures,
        Cell cell,
        Optional<CellRef<?>> large,
        List<CountedHandle> kept,
        long filesVersion)
        implements LocalWork, EncodedWork {
    @Override
    public String name() {
        return cell.name();
    }

    @Override
    public boolean isUnlisted() {
        return cell.isUnlisted;
    }

    @Override
    public long sizeBytes() {
        return captures.sizeBytes();
    }

    @Override
    public void remembered() {
        large.ifPresent(CellRef::addUse);
    }

    @Override
    public void forgotten() {
        large.ifPresent(CellRef::endUse);
    }

    /** Keeps only the task's large captures, which nothing else holds. The user may release all other refs. */
    @Override
    public SubmittedWork lasting() {
        return new SubmittedWork(
                code,
                captures,
                cell,
                large,
                large.<List<CountedHandle>>map(List::of).orElse(List.of()),
                filesVersion);
    }

    @Override
    public long lastingBytes() {
        long put = large.isPresent() && large.get().cell.outcome() instanceof Outcome.Stored stored
                ? stored.sizeBytes()
                : 0;
        return captures.sizeBytes() + put;
    }
}
