package io.mobula.core.object;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** An own value that is copied to other nodes, because a user asked for several copies or because its node is being drained (REF-13). */
final class ReplicatedValue {
    /** A request for a number of copies. It is answered once, when there are enough copies or no more can be made. */
    record Question(ProcessId asker, int copies, long number) {}

    final OwnedRef own;
    final List<Question> questions = new ArrayList<>(1);
    /** The largest number of copies that was promised in an answer. Lost copies are replaced up to this number. */
    int promised;
    /** Processes that store the bytes of the current value. */
    final TreeSet<ProcessId> have = new TreeSet<>();
    /** Nodes that can still be asked for a copy. Refilled when something changes. */
    final ArrayDeque<ProcessId> left = new ArrayDeque<>();
    /** The node that was asked last and has not answered, or null. */
    @Nullable
    ProcessId waitsFor;

    private Optional<CopyKey> currentCopy = Optional.empty();

    ReplicatedValue(OwnedRef own) {
        this.own = own;
    }

    /** Records where the current value is stored. Forgets the copies of an earlier value. */
    void setLocation(Outcome.Stored value) {
        if (currentCopy.filter(value.copy()::equals).isEmpty()) have.clear();
        currentCopy = Optional.of(value.copy());
        if (value.at().isNode()) have.add(value.at());
    }

    boolean isOn(ProcessId node) {
        return have.stream().anyMatch(process -> process.node().equals(node));
    }

    int wanted() {
        int wanted = promised;
        for (Question question : questions) wanted = Math.max(wanted, question.copies());
        return wanted;
    }
}
