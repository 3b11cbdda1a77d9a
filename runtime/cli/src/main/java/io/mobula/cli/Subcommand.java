package io.mobula.cli;

import io.mobula.cli.control.ControlSource;
import io.mobula.cli.text.Console;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** The base of the commands of {@code mobula}. {@link CommandFactory} sets the services and the console. */
public abstract class Subcommand {
    protected Services services;
    protected Console console;

    @Spec
    protected CommandSpec spec;

    /** The exception for wrong usage, which ends the command with exit code 2. */
    protected final ParameterException misused(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    protected final void printJson(Object value) {
        console.line(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(value));
    }

    /** The control log. Changes that are made through it go into the audit log. */
    protected final ControlSource control() {
        return new RecordedControl(services.control().get(), changes());
    }

    final ChangeRecorder changes() {
        return new ChangeRecorder(services, console);
    }
}
