package io.mobula.cli;

import io.mobula.cli.job.Target;
import io.mobula.cli.text.Console;
import io.mobula.report.CommandChange;

/** Records the changes that commands make on a cluster, for its audit log. A failure only prints a warning. */
record ChangeRecorder(Services services, Console console) {
    /** @param operation the id of the same operation in the control API */
    void record(Target target, String operation, String subject) {
        var change = new CommandChange(operation, subject, System.getProperty("user.name", ""));
        try {
            services.watch().get().addChange(target, change);
        } catch (RuntimeException failure) {
            console.err().println("The audit log lacks this change: " + failure.getMessage());
            console.err().flush();
        }
    }
}
