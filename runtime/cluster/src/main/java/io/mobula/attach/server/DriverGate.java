package io.mobula.attach.server;

import io.mobula.call.Gate;
import io.mobula.call.Hello;
import io.mobula.call.RejectCode;
import io.mobula.core.id.ProcessId;
import java.util.Optional;

/**
 * Accepts a driver's connection only if it shows the capability that the cluster gave to this driver.
 *
 * <p>A new driver has no id yet and passes without one; a node needs only the token.
 *
 * @param self the process that answers here
 */
public record DriverGate(Capabilities capabilities, ProcessId self) implements Gate {
    @Override
    public Verdict admit(Hello hello) {
        Optional<ProcessId> driver = hello.from().sender().filter(sender -> !sender.isNode());
        if (driver.isEmpty() || capabilities.prove(driver.get(), hello.from().jobCapability()))
            return new Verdict.Admitted(self);
        return new Verdict.Rejected(
                RejectCode.CAPABILITY_REFUSED,
                "the job capability is not that of " + driver.get() + " in cluster " + capabilities.cluster());
    }
}
