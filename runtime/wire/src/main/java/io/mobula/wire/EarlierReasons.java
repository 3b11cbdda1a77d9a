package io.mobula.wire;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.WaitReason;
import io.mobula.core.message.WaitReason.Kind;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the reasons that the releases up to {@code f9ca2fbd} have logged as a text alone. The codecs ask this
 * class only if a record of the control log lacks the fields of a reason (ADR 103).
 *
 * <p>The other earlier formats are in a library, on which the runtime cannot depend.
 */
public final class EarlierReasons {
    private static final String QUOTA = "the quota of project ";
    private static final String EXECUTORS = "its job's executors are being started on ";
    private static final Pattern NODE = Pattern.compile("node-(\\d+)\\.(\\d+)");

    private EarlierReasons() {}

    public static WaitReason read(String text) {
        if (isQuota(text)) return new WaitReason(Kind.QUOTA, text);
        if (text.startsWith(EXECUTORS)) return new WaitReason(Kind.EXECUTORS, text, nodesIn(text));
        return switch (text) {
            case "no nodes have been chosen yet" -> new WaitReason(Kind.UNDECIDED, text);
            case "its process is starting" -> new WaitReason(Kind.OWN_PROCESS, text);
            default -> WaitReason.other(text);
        };
    }

    public static boolean isQuota(String text) {
        return text.startsWith(QUOTA);
    }

    public static ActorEnd end(ActorEnd sent, String detail) {
        return sent == ActorEnd.INFEASIBLE && isQuota(detail) ? ActorEnd.OVER_QUOTA : sent;
    }

    private static List<ProcessId> nodesIn(String text) {
        return NODE.matcher(text)
                .results()
                .map(id -> ProcessId.node(Integer.parseInt(id.group(1)), Integer.parseInt(id.group(2))))
                .toList();
    }
}
