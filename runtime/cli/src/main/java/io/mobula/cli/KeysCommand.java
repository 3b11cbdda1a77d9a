package io.mobula.cli;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.Name;
import io.mobula.api.spi.PrintableText;
import io.mobula.system.CommandFailed;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "keys",
        description = {
            "List, inspect, repair and delete actors by key.",
            "",
            "With --local, or without a cluster, these are the keys that embedded programs have saved."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula keys list",
            "  mobula keys list carts --prefix ad",
            "  mobula keys show carts ada",
            "  mobula keys repeat carts --all",
            "  mobula keys delete carts -- --a-key-with-dashes"
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            KeysCommand.ListAll.class,
            KeysCommand.Show.class,
            KeyRepairs.Top.class,
            KeyRepairs.Interrupt.class,
            KeyRepairs.Failed.class,
            KeyRepairs.Repeat.class,
            KeyRepairs.Discard.class,
            KeysCommand.Delete.class,
            KeysCommand.Remove.class
        })
final class KeysCommand extends Subcommand implements Runnable {
    static final String NAME = "The name in byKey(type, name).";
    static final String JSON = "Print JSON.";

    @Override
    public void run() {
        throw misused("Add a command: list, show, top, interrupt, failed, repeat, discard, delete or remove.");
    }

    abstract static class Action extends Subcommand implements Runnable {
        @Mixin
        StoreOption store;

        @Option(
                names = "--namespace",
                paramLabel = "TEXT",
                description = "The namespace of the name. Default: default.")
        Optional<String> namespace = Optional.empty();

        Name named(String name) {
            return new Name(namespace.orElse(Name.DEFAULT_NAMESPACE), name);
        }

        void use(Consumer<KeyAdmin> action) {
            store.connect(mobula -> {
                try {
                    action.accept(KeyAdmin.of(mobula));
                } catch (IllegalStateException refused) {
                    throw new CommandFailed(PrintableText.of(String.valueOf(refused.getMessage())), refused);
                }
            });
        }

        void say(String line) {
            console.line(PrintableText.of(line));
        }

        CommandFailed unknown(Name name, String key) {
            return new CommandFailed(
                    PrintableText.of("%s has no key '%s'. `mobula keys list` with the name shows its keys."
                            .formatted(name.text(), key)));
        }
    }

    @Command(name = "list", description = "List the names of all actors by key, or the keys of one name.")
    static final class ListAll extends Action {
        private static final int DEFAULT_LIMIT = 100;
        private static final int MAX_LIMIT = 100_000;

        /** @param next the value of {@code --after} for the next page */
        private record KeyPage(List<String> keys, Optional<String> next) {}

        @Parameters(arity = "0..1", paramLabel = "NAME", description = NAME)
        private Optional<String> name = Optional.empty();

        @Option(names = "--prefix", paramLabel = "TEXT", description = "Only the keys that begin with this text.")
        private Optional<String> prefix = Optional.empty();

        @Option(names = "--after", paramLabel = "KEY", description = "Only the keys after this one.")
        private Optional<String> after = Optional.empty();

        @Option(names = "--limit", paramLabel = "N", description = "Largest number of keys, 1 to 100000. Default: 100.")
        private Optional<Integer> limit = Optional.empty();

        @Option(names = "--json", description = JSON)
        private boolean json;

        @Override
        public void run() {
            int count = limit.orElse(DEFAULT_LIMIT);
            if (count < 1 || count > MAX_LIMIT)
                throw misused("--limit %d is out of range. Pass 1 to %d.".formatted(count, MAX_LIMIT));
            if (name.isPresent()) use(admin -> keys(admin, named(name.get()), count));
            else if (prefix.isEmpty() && after.isEmpty() && limit.isEmpty()) use(this::names);
            else throw misused("--prefix, --after and --limit select keys. Add the NAME whose keys you want.");
        }

        private void names(KeyAdmin admin) {
            List<KeyAdmin.Summary> all = admin.names().stream()
                    .filter(each -> namespace.map(each.namespace()::equals).orElse(true))
                    .flatMap(each -> admin.summary(each).stream())
                    .toList();
            if (json) printJson(all);
            else if (all.isEmpty())
                say("There are no actors by key%s for %s."
                        .formatted(namespace.map(" in the namespace "::concat).orElse(""), store.owner()));
            else KeysReport.summaries(all, each -> admin.activity(each, Optional.empty()), console);
        }

        private void keys(KeyAdmin admin, Name of, int count) {
            List<String> found =
                    admin.keys(of, prefix.orElse(""), after).limit(count + 1L).toList();
            var page = found.size() > count
                    ? new KeyPage(found.subList(0, count), Optional.of(found.get(count - 1)))
                    : new KeyPage(found, Optional.empty());
            if (json) {
                printJson(page);
                return;
            }
            page.keys.forEach(this::say);
            if (found.isEmpty())
                note(of.text() + (prefix.isEmpty() && after.isEmpty() ? " has no keys." : " has no such keys."));
            if (page.next.isPresent()) note("There are more keys. Raise --limit, or pass the last key to --after.");
        }

        private void note(String line) {
            console.err().println(PrintableText.of(line));
            console.err().flush();
        }
    }

    @Command(name = "show", description = "Show the state, the calls and the failures of a key, without waking it.")
    static final class Show extends Action {
        private record Details(@JsonUnwrapped KeyAdmin.@Nullable Key found, KeyAdmin.Activity activity) {}

        @Parameters(index = "0", paramLabel = "NAME", description = NAME)
        private String name;

        @Parameters(index = "1", paramLabel = "KEY", description = "The key.")
        private String key;

        @Option(names = "--json", description = JSON)
        private boolean json;

        @Override
        public void run() {
            use(admin -> {
                Optional<KeyAdmin.Key> found = admin.inspect(named(name), key);
                KeyAdmin.Activity activity = admin.activity(named(name), Optional.of(key));
                // A key without a state may be in its first call, or may have failed sends.
                if (found.isEmpty()
                        && activity.busiest().isEmpty()
                        && activity.failed().isEmpty()) throw unknown(named(name), key);
                if (json) {
                    printJson(new Details(found.orElse(null), activity));
                    return;
                }
                found.ifPresentOrElse(
                        state -> KeysReport.key(named(name), state, console),
                        () -> say("Key '%s' of %s has no saved state."
                                .formatted(key, named(name).text())));
                new KeyActivityReport(activity, console).ofOneKey();
            });
        }
    }

    @Command(name = "delete", description = "Delete the state, the saved maps and the timers of a key.")
    static final class Delete extends Action {
        @Parameters(index = "0", paramLabel = "NAME", description = NAME)
        private String name;

        @Parameters(index = "1", paramLabel = "KEY", description = "The key.")
        private String key;

        @Option(names = "--force", description = "Interrupt its running call. Waiting calls then create it anew.")
        private boolean force;

        @Override
        public void run() {
            Name of = named(name);
            use(admin -> {
                if (!(force ? admin.deleteNow(of, key) : admin.delete(of, key))) throw unknown(of, key);
            });
            store.recordChange(changes(), "deleteKey", of.text() + ": " + key);
            say("Deleted key '%s' of %s.".formatted(key, of.text()));
        }
    }

    @Command(name = "remove", description = "Remove the definition of a name, so that its calls fail.")
    static final class Remove extends Action {
        @Parameters(paramLabel = "NAME", description = NAME)
        private String name;

        @Option(names = "--force", description = "Also delete all its keys. Required if it has any.")
        private boolean force;

        @Override
        public void run() {
            Name of = named(name);
            use(admin -> {
                if (!force && admin.keys(of, "", Optional.empty()).findAny().isPresent())
                    throw new CommandFailed(PrintableText.of(
                            "%s has keys. Add --force to delete them all for good.".formatted(of.text())));
                admin.remove(of);
            });
            store.recordChange(changes(), "removeActorsByKey", of.text());
            say("Removed %s from %s.".formatted(of.text(), store.owner()));
        }
    }
}
