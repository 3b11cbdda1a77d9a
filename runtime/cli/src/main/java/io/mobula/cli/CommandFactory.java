package io.mobula.cli;

import io.mobula.cli.text.Console;
import picocli.CommandLine;

/** Creates the objects that picocli asks for, and gives each command its services and console. */
record CommandFactory(Services services, Console console) implements CommandLine.IFactory {
    @Override
    public <K> K create(Class<K> type) throws Exception {
        K created = CommandLine.defaultFactory().create(type);
        if (created instanceof Subcommand command) {
            command.services = services;
            command.console = console;
        }
        return created;
    }
}
