package io.mobula.attach.server;

import io.mobula.api.error.ErrorCode;
import io.mobula.attach.message.ToDriver;
import io.mobula.attach.message.ToNode;
import io.mobula.code.ClassVersion;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Refuses a job whose classes are too new for this node's Java. Checked before the job enters the log, because its
 * first task would fail for this reason. The release that the code was compiled for decides, not the driver's Java.
 */
final class JavaVersionCheck {
    private static final Logger LOG = LazyLogger.of(JavaVersionCheck.class);

    private JavaVersionCheck() {}

    /** Empty if the job can run here. */
    static Optional<ToDriver.Failed> refusal(ToNode.StartJob ask, ProcessId node) {
        if (ask.newest().runsOn(ClassVersion.highestOfThisJvm())) return Optional.empty();
        int here = Runtime.version().feature();
        String text =
                "Job %s cannot run on %s: its code has class %s, and this node runs Java %d. Compile with --release %d or run the nodes on a newer Java."
                        .formatted(ask.name(), node, ask.newest(), here, here);
        LOG.warn("{}", text);
        return Optional.of(new ToDriver.Failed(ErrorCode.CLASS_TOO_NEW.name(), text));
    }
}
