package io.mobula.tune.earlier;

import io.mobula.tune.exec.TrialCall;

/**
 * Release {@code bab90e384} gives a request a negative number in the place of a report's iteration. During an upgrade, the
 * trials of a detached sweep and the sweep itself may have different releases, so messages have that number too.
 */
public final class EarlierCalls {

    private EarlierCalls() {}

    public static TrialCall read(int number) {
        return number < 0 ? TrialCall.request(-number) : TrialCall.report(number);
    }

    public static int write(TrialCall call) {
        return call.kind() == TrialCall.Kind.REQUEST ? -call.number() : call.number();
    }
}
