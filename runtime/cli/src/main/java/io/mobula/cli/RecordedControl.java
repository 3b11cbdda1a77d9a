package io.mobula.cli;

import io.mobula.cli.control.ControlReport;
import io.mobula.cli.control.ControlSource;
import io.mobula.cli.job.Target;
import java.time.Duration;
import java.util.List;

/** Records each change of nodes and of the control log for the audit log. */
record RecordedControl(ControlSource control, ChangeRecorder changes) implements ControlSource {
    @Override
    public ControlReport report(Target target) {
        return control.report(target);
    }

    @Override
    public ControlReport change(Target target, List<String> add, List<String> remove) {
        ControlReport report = control.change(target, add, remove);
        changes.record(target, "changeControl", "add " + add + ", remove " + remove);
        return report;
    }

    @Override
    public ControlReport transfer(Target target, String node) {
        ControlReport report = control.transfer(target, node);
        changes.record(target, "transferControl", node);
        return report;
    }

    /** Records first, because the drained node may be the one that keeps the record. */
    @Override
    public ControlReport drain(Target target, String node, Aim aim, Duration deadline) {
        changes.record(target, "drainNode", node);
        return control.drain(target, node, aim, deadline);
    }

    @Override
    public ControlReport undrain(Target target, String node) {
        ControlReport report = control.undrain(target, node);
        changes.record(target, "undrainNode", node);
        return report;
    }
}
