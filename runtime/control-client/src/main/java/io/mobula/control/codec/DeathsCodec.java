package io.mobula.control.codec;

import io.mobula.control.proto.StateUpdateProto;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.id.ProcessId;
import io.mobula.wire.CommonProtos;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;

/** Converts the deaths of an update to and from Protobuf. Many processes get the same deaths, so one with a common reason takes only a few bytes. */
final class DeathsCodec {
    /** Stands for the process in a reason. */
    private static final ProcessId ANYBODY = ProcessId.driver(0);

    private DeathsCodec() {}

    /** @param deaths at least one, in the order of the log */
    static StateUpdateProto.Deaths encode(List<Died> deaths) {
        var proto =
                StateUpdateProto.Deaths.newBuilder().setFirst(deaths.getFirst().index());
        var positions = new HashMap<Died, Integer>();
        for (Died died : deaths) {
            int position =
                    positions.computeIfAbsent(new Died(0, ANYBODY, died.cause(), died.detail(), died.ran()), reason -> {
                        proto.addReasons(RecordCodec.death(reason).toBuilder().clearProcess());
                        return proto.getReasonsCount() - 1;
                    });
            ProcessId process = died.process();
            proto.addNumbers(2 * position + (process.isNode() ? 1 : 0)).addNumbers(process.number());
            if (process.isNode()) proto.addNumbers(process.executor()).addNumbers(process.incarnation());
        }
        if (deaths.getLast().index() - deaths.getFirst().index() >= deaths.size())
            for (int i = 0; i < deaths.size(); i++)
                proto.addGaps(
                        i == 0 ? 0 : deaths.get(i).index() - deaths.get(i - 1).index() - 1);
        return proto.build();
    }

    static List<Died> decode(StateUpdateProto.Deaths proto) {
        List<Died> reasons = proto.getReasonsList().stream()
                .map(reason -> RecordCodec.death(reason.toBuilder()
                        .setProcess(CommonProtos.process(ANYBODY))
                        .build()))
                .toList();
        var deaths = new ArrayList<Died>();
        long index = proto.getFirst();
        for (Iterator<Integer> numbers = proto.getNumbersList().iterator(); numbers.hasNext(); ) {
            int first = numbers.next();
            if (first < 0 || first / 2 >= reasons.size()) throw new IllegalArgumentException("a death has no reason");
            ProcessId process = first % 2 == 0
                    ? ProcessId.driver(next(numbers))
                    : new ProcessId(ProcessId.Kind.NODE, next(numbers), next(numbers), next(numbers));
            Died reason = reasons.get(first / 2);
            if (deaths.size() < proto.getGapsCount()) index += proto.getGaps(deaths.size());
            deaths.add(new Died(index++, process, reason.cause(), reason.detail(), reason.ran()));
        }
        return deaths;
    }

    private static int next(Iterator<Integer> numbers) {
        if (!numbers.hasNext()) throw new IllegalArgumentException("the process of a death is incomplete");
        return numbers.next();
    }
}
