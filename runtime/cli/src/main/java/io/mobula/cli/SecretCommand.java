package io.mobula.cli;

import io.mobula.api.Secrets;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SecretStore;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import io.mobula.system.CommandFailed;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

@Command(
        name = "secret",
        description = {
            "Store passwords and keys, which tasks read by name.",
            "",
            "A task, actor, workflow step or deployment calls Secret.read(NAME). No command shows a value."
                    + " With --local, or without a cluster, these are the secrets of embedded programs."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            SecretCommand.Set.class,
            SecretCommand.ListNames.class,
            SecretCommand.Remove.class,
            SecretCommand.Rekey.class
        })
final class SecretCommand extends Subcommand implements Runnable {
    @Override
    public void run() {
        throw misused("Add a command: set, list, remove or rekey.");
    }

    static final class SecretsOption extends StoreOption {
        void use(Consumer<SecretStore> action) {
            connect(mobula -> action.accept(RunStorage.of(mobula).secrets()));
        }

        /** Uses the secrets of the chosen project, or else those of each. The action also gets the beginning of their names in messages. */
        void useAll(BiConsumer<String, SecretStore> action) {
            connect(mobula -> {
                RunStorage storage = RunStorage.of(mobula);
                List<ProjectName> projects = chosenProject()
                        .map(List::of)
                        .orElseGet(() -> storage.projects().list().stream()
                                .map(Project::name)
                                .toList());
                for (ProjectName project : projects)
                    action.accept(
                            project.isDefault() ? "" : project + "/",
                            RunStorage.of(storage.viewOf(project)).secrets());
            });
        }
    }

    @Command(
            name = "set",
            description = {
                "Store a secret, or replace its value.",
                "",
                "Reads the value from FILE, from standard input, or at a prompt that does not show it."
                        + " One line break at its end is removed."
            })
    static final class Set extends Subcommand implements Runnable {
        @Mixin
        private SecretsOption store;

        @Parameters(index = "0", paramLabel = "NAME", description = "Letters, digits, '.', '_' and '-'.")
        private String name;

        @Option(names = "--file", paramLabel = "FILE", description = "File with the value, as text in UTF-8.")
        private Optional<Path> file = Optional.empty();

        /** Collected here, because picocli's own message would print them. */
        @Unmatched
        private List<String> others;

        @Override
        public void run() {
            if (others != null || name.contains("="))
                throw misused(
                        "Unknown argument. The value cannot be an argument, because process lists and the shell's history would"
                                + " show it: type it at the prompt, or use standard input or --file.");
            String value = file.map(SecretInput::fromFile).orElseGet(() -> SecretInput.fromStandardInput(name));
            store.use(secrets -> secrets.set(name, value));
            store.recordChange(changes(), "setSecret", name);
            console.line("Stored %s for %s.".formatted(name, store.owner()));
        }
    }

    @Command(name = "list", description = "Show the names of the secrets, and when each was set.")
    static final class ListNames extends Subcommand implements Runnable {
        private static final DateTimeFormatter TIME =
                DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

        @Mixin
        private SecretsOption store;

        @Option(names = "--json", description = "Print JSON instead of a table.")
        private boolean json;

        @Override
        public void run() {
            store.use(secrets -> print(secrets.list()));
        }

        private void print(List<Secrets.Entry> entries) {
            if (json) {
                printJson(entries);
            } else if (entries.isEmpty()) {
                console.line("There are no secrets for %s.".formatted(store.owner()));
            } else {
                var table = new Table(Column.word("NAME"), Column.word("CHANGED"), Column.text("REMARK"));
                for (Secrets.Entry entry : entries)
                    table.row(
                            entry.name(),
                            TIME.format(entry.changed()),
                            entry.readable() ? "" : "has another key; see `mobula secret rekey`");
                table.print(console);
            }
        }
    }

    @Command(name = "remove", description = "Remove a secret. Programs that have read it keep its value.")
    static final class Remove extends Subcommand implements Runnable {
        @Mixin
        private SecretsOption store;

        @Parameters(paramLabel = "NAME", description = "Name of the secret.")
        private String name;

        @Override
        public void run() {
            store.use(secrets -> {
                if (!secrets.remove(name))
                    throw new CommandFailed("There is no secret %s for %s. `mobula secret list` shows the names."
                            .formatted(name, store.owner()));
            });
            store.recordChange(changes(), "removeSecret", name);
            console.line("Removed %s from %s.".formatted(name, store.owner()));
        }
    }

    @Command(
            name = "rekey",
            description = "Encrypt the secrets of all projects again, after the cluster's token was replaced.")
    static final class Rekey extends Subcommand implements Runnable {
        @Mixin
        private SecretsOption store;

        @Parameters(
                paramLabel = "FILE",
                description = "File with the earlier token; for embedded programs, the earlier secrets.key.")
        private Path file;

        @Override
        public void run() {
            String earlier = SecretInput.fromFile(file).strip();
            var left = new ArrayList<String>();
            store.useAll((project, secrets) -> {
                secrets.reencrypt(earlier)
                        .forEach(name -> console.line("Encrypted %s again.".formatted(project + name)));
                for (Secrets.Entry entry : secrets.list()) if (!entry.readable()) left.add(project + entry.name());
            });
            store.recordChange(changes(), "rekeySecrets", "");
            if (!left.isEmpty())
                throw new CommandFailed("%s does not have the key of %s. Try another file, or set them again."
                        .formatted(file, String.join(", ", left)));
            console.line("All secrets for %s have the current key.".formatted(store.place()));
        }
    }
}
