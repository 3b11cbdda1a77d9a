package io.mobula.cli;

import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.Activity;
import io.mobula.api.spi.KeyAdmin.Name;
import io.mobula.api.spi.KeyAdmin.Selection;
import io.mobula.api.spi.PrintableText;
import io.mobula.system.CommandFailed;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code mobula keys} for keys that are slow, stuck or failing. */
final class KeyRepairs {
    private KeyRepairs() {}

    abstract static class OfName extends KeysCommand.Action {
        @Parameters(index = "0", paramLabel = "NAME", description = KeysCommand.NAME)
        private String name;

        Name name() {
            return named(name);
        }
    }

    abstract static class Report extends OfName {
        @Option(names = "--json", description = KeysCommand.JSON)
        private boolean json;

        void print(Consumer<KeyActivityReport> part) {
            use(admin -> {
                Activity activity = admin.activity(name(), Optional.empty());
                if (json) printJson(activity);
                else part.accept(new KeyActivityReport(activity, console));
            });
        }
    }

    @Command(name = "top", description = "List the keys with the longest calls, the longest queues and the most calls.")
    static final class Top extends Report {
        @Override
        public void run() {
            print(KeyActivityReport::busiest);
        }
    }

    @Command(name = "failed", description = "List the sends and timers that have failed, with their errors.")
    static final class Failed extends Report {
        @Override
        public void run() {
            print(KeyActivityReport::failed);
        }
    }

    @Command(name = "interrupt", description = "Interrupt the running call of a key, and undo its changes.")
    static final class Interrupt extends OfName {
        @Parameters(index = "1", paramLabel = "KEY", description = "The key.")
        private String key;

        @Override
        public void run() {
            String subject = "'%s' of %s".formatted(key, name().text());
            use(admin -> {
                if (!admin.interrupt(name(), key))
                    throw new CommandFailed(PrintableText.of(
                            "Key " + subject + " runs no call now. `mobula keys top` lists the busy keys."));
            });
            store.recordChange(changes(), "interruptKey", name().text() + ": " + key);
            say("Interrupted the call of key " + subject
                    + ". If its code ignores that, the call fails after a grace, and its process is replaced.");
        }
    }

    abstract static class OfFailed extends OfName {
        @Option(names = "--id", paramLabel = "ID", description = "One send or timer, as `keys failed` lists it.")
        private Optional<String> id = Optional.empty();

        @Option(names = "--key", paramLabel = "KEY", description = "The failed sends and timers of this key.")
        private Optional<String> key = Optional.empty();

        @Option(names = "--all", description = "The failed sends and timers of all keys.")
        private boolean all;

        void change(String operation, String verb, ToIntBiFunction<KeyAdmin, Selection> change) {
            if (all == (id.isPresent() || key.isPresent()))
                throw misused("Choose with --id or --key, or else pass --all.");
            var which = new Selection(key, id);
            use(admin -> {
                int count = change.applyAsInt(admin, which);
                if (count == 0)
                    throw new CommandFailed(
                            "No such send or timer waits for its next attempt. `mobula keys failed` lists them. The send of a key belongs to the key that has sent it.");
                say(verb + " " + KeyActivityReport.failedWork(count) + ".");
            });
            store.recordChange(changes(), operation, name().text() + ": " + which.text());
        }
    }

    @Command(name = "repeat", description = "Repeat failed sends and timers now, and give them all attempts again.")
    static final class Repeat extends OfFailed {
        @Override
        public void run() {
            change("repeatFailedWork", "Repeating", (admin, which) -> admin.repeatFailed(name(), which));
        }
    }

    @Command(name = "discard", description = "Drop failed sends and timers for good, except for those that run now.")
    static final class Discard extends OfFailed {
        @Override
        public void run() {
            change("discardFailedWork", "Discarded", (admin, which) -> admin.discardFailed(name(), which));
        }
    }
}
