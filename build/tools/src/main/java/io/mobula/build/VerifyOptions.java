package io.mobula.build;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The arguments of {@code mobula verify}.
 *
 * @param names the words after the mode
 * @param properties the arguments that begin with {@code -D}
 */
record VerifyOptions(
        Mode mode, List<String> names, Set<Flag> flags, Optional<String> since, int jobs, List<String> properties) {
    /** The first words of the methods of {@code ClientsIT}. */
    private static final List<String> CLIENTS =
            List.of("fuzz", "python", "ray", "traces", "exports", "lineage", "prometheus", "alerts");

    /** Chooses the checks. */
    enum Mode {
        UNIT,
        CHANGED,
        AFFECTED,
        CI,
        FULL,
        LONG,
        SLOW,
        ALL,
        PART,
        DRILLS,
        NETWORK,
        DELIVERY,
        CLIENTS,
        BROWSER,
        PYTHON,
        MODELS
    }

    enum Flag {
        CONTINUE,
        RESUME,
        LIST,
        RECORD
    }

    static VerifyOptions parse(List<String> words) {
        Optional<Mode> mode = Optional.empty();
        var names = new ArrayList<String>();
        var properties = new ArrayList<String>();
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        Optional<String> since = Optional.empty();
        int jobs = defaultJobs();
        for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            Optional<Flag> flag = named(Flag.values(), word);
            if (flag.isPresent()) flags.add(flag.get());
            else if (word.startsWith("-D")) properties.add(TestSelection.property("verify", word));
            else if (word.equals("--since")) since = Optional.of(value(rest, "[^-].*", "--since needs a commit"));
            else if (word.equals("--jobs"))
                jobs = Integer.parseInt(value(rest, "[1-9]\\d?", "--jobs needs a number from 1 to 99"));
            else if (mode.isEmpty())
                mode = Optional.of(named(Mode.values(), word).orElseThrow(() -> refusal("Unknown option " + word)));
            else names.add(name(mode.get(), word));
        }
        var options = new VerifyOptions(mode.orElse(Mode.UNIT), names, flags, since, jobs, properties);
        if (since.isPresent() && !options.usesChanges()) throw refusal("--since is for --changed, --affected and --ci");
        if (options.mode == Mode.CI
                && !options.has(Flag.LIST)
                && properties.stream().noneMatch(VerifyOptions::namesPostgres))
            throw refusal(
                    "--ci needs the server of PostgreSQL and the programs that .ci/run provides. Run that script");
        return options;
    }

    /** A test with a cluster keeps about two cores busy while it starts, and then mostly waits. */
    static int defaultJobs() {
        return Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 4);
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /** The properties for all tests. */
    List<String> testProperties() {
        return mode == Mode.LONG || mode == Mode.ALL ? TestJvm.Setup.withLongSizes(properties) : properties;
    }

    /** Only a run with an equal list can be resumed. The port of PostgreSQL differs in each run. */
    List<String> propertiesOfResults() {
        return testProperties().stream()
                .filter(property -> !namesPostgres(property))
                .toList();
    }

    private static boolean namesPostgres(String property) {
        return property.startsWith("-Dtests.postgres=");
    }

    private boolean usesChanges() {
        return mode == Mode.CHANGED
                || mode == Mode.AFFECTED
                || mode == Mode.CI
                || (mode == Mode.PART && names.isEmpty());
    }

    private static String name(Mode mode, String word) {
        if (word.startsWith("-")
                || !Set.of(Mode.PART, Mode.CLIENTS, Mode.MODELS).contains(mode))
            throw refusal("Cannot use " + word + " after " + option(mode));
        if (mode == Mode.CLIENTS && !CLIENTS.contains(word)) throw refusal("There is no test of a client " + word);
        return mode == Mode.PART ? Part.named(word).toString() : word;
    }

    private static String value(Iterator<String> rest, String pattern, String reason) {
        String value = rest.hasNext() ? rest.next() : "";
        if (!value.matches(pattern)) throw refusal(reason);
        return value;
    }

    private static <E extends Enum<E>> Optional<E> named(E[] constants, String word) {
        return Stream.of(constants)
                .filter(constant -> option(constant).equals(word))
                .findFirst();
    }

    private static String option(Enum<?> constant) {
        return "--" + constant.name().toLowerCase(Locale.ROOT);
    }

    private static Failure refusal(String reason) {
        return Help.refusal("verify", reason);
    }
}
