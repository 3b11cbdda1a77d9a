package io.mobula.run.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.SimilarWord;
import io.mobula.api.spi.command.CommandProvider;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Runs a command whose actions, such as {@code show} in {@code mobula runs show}, are methods with picocli's
 * annotations. A method returns nothing or the exit code. The annotation of its class has the footer of the help. A command
 * without actions is the method that has the command's own name.
 *
 * <p>Options may stand before the action. The last value of a repeated option counts, with a warning. Only words that
 * begin with two dashes are options, so {@code -5} and {@code @daily} are values.
 *
 * <p>A {@code hidden} option is for Mobula's own calls. No list and no suggestion names it.
 *
 * <p>Cost: picocli's model is built only for the chosen action.
 */
public final class Actions<A> {
    /** The description of the option {@code --if-changed}. */
    public static final String IF_CHANGED =
            "Either keep or repeat the saved work of a sweep or training run that has changed.";

    /** The description of the option {@code --json}. */
    public static final String JSON = "Print JSON.";

    /** The description of the option {@code --label}. */
    public static final String LABEL = "Select the workflows with this label. Repeat it to require several.";

    private static final String LOCAL = "--local";
    private static final List<String> TOOL_OPTIONS = List.of("--address", "--dir", "--help", "--verbose");
    private static final int USUAL_COLUMNS = 80;

    private final CommandProvider command;
    private final Class<A> type;
    private final Function<Console, A> create;
    private final boolean showsJournal;
    private final Map<String, Method> methods = new TreeMap<>();

    private Actions(CommandProvider command, Class<A> type, Function<Console, A> create, boolean showsJournal) {
        this.command = command;
        this.type = type;
        this.create = create;
        this.showsJournal = showsJournal;
        for (Method method : CommandLine.getCommandMethods(type, null))
            methods.put(method.getAnnotation(CommandLine.Command.class).name(), method);
    }

    public static <A> Actions<A> of(CommandProvider command, Class<A> type, Function<Console, A> create) {
        return new Actions<>(command, type, create, false);
    }

    /**
     * For a command that shows a part of the journal. Its default action is {@code list}, or else {@code status}, and
     * each takes {@code --local}.
     */
    public static <A> Actions<A> ofJournal(CommandProvider command, Class<A> type, Function<Console, A> create) {
        return new Actions<>(command, type, create, true);
    }

    /** See {@link CommandProvider#run}. */
    public int run(List<String> arguments, CommandProvider.Terminal terminal) {
        var rest = new ArrayList<>(arguments);
        OptionNames all = OptionNames.of(methods.values());
        Optional<String> name = ownAction().or(() -> all.removeAction(rest));
        Method method = name.or(this::defaultAction)
                .map(methods::get)
                .orElseThrow(() -> noAction(
                        name,
                        all.optionsIn(arguments.subList(
                                0, name.map(arguments::indexOf).orElse(0)))));
        CommandLine line = model(method);
        CommandLine.ParseResult parsed =
                parse(line, OptionNames.of(List.of(method)).optionsIn(rest), rest);
        var console = new Console(terminal, parsed.matchedOptionValue(LOCAL, false));
        for (OptionSpec option : parsed.matchedOptionsSet())
            if (!option.isMultiValue() && Set.copyOf(option.stringValues()).size() > 1)
                console.warn("Warning: %s takes one value, so only the last counts: '%s'"
                        .formatted(option.longestName(), option.stringValues().getLast()));
        Object[] values = line.getCommandSpec().args().stream()
                .limit(method.getParameterCount())
                .map(ArgSpec::getValue)
                .toArray();
        try {
            return invoke(method, create.apply(console), values);
        } finally {
            terminal.out().flush();
            terminal.err().flush();
        }
    }

    /** The help of the action that the arguments name, or else the list of all actions. */
    public Optional<String> help(CommandProvider.HelpRequest request) {
        CommandLine line = ownAction()
                .or(() -> OptionNames.of(methods.values()).removeAction(new ArrayList<>(request.arguments())))
                .map(methods::get)
                .map(this::model)
                .orElseGet(this::overview);
        line.getCommandSpec()
                .usageMessage()
                .width(request.columns())
                .parameterListHeading("%nArguments:%n")
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nActions:%n");
        return Optional.of(line.getUsageMessage(request.coloured() ? Help.Ansi.ON : Help.Ansi.OFF));
    }

    public List<String> usage() {
        return help(new CommandProvider.HelpRequest(List.of(), USUAL_COLUMNS, false)).stream()
                .flatMap(String::lines)
                .toList();
    }

    private Optional<String> ownAction() {
        return Optional.of(command.name()).filter(methods::containsKey);
    }

    private Optional<String> defaultAction() {
        return Stream.of("list", "status")
                .filter(name -> showsJournal && methods.containsKey(name))
                .findFirst();
    }

    private CommandLine overview() {
        var line = new CommandLine(type).setCommandName("mobula " + command.name());
        methods.forEach((name, method) -> {
            if (!line.getSubcommands().containsKey(name)) line.addSubcommand(method); // it is of an interface
        });
        line.getCommandSpec()
                .usageMessage()
                .synopsisSubcommandLabel(defaultAction().isPresent() ? "[ACTION]" : "ACTION")
                .description(
                        command.summary(),
                        defaultAction()
                                        .map(name -> "The default action is " + name + ". ")
                                        .orElse("") + "Each action has its own --help.");
        return line;
    }

    private CommandLine model(Method method) {
        CommandSpec spec = CommandSpec.forAnnotatedObject(method);
        spec.name("mobula " + command.name() + (ownAction().isPresent() ? "" : " " + spec.name()));
        if (showsJournal)
            spec.addOption(OptionSpec.builder(LOCAL)
                    .description("Use the data of embedded programs, as without a cluster.")
                    .build());
        return new CommandLine(spec)
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOverwrittenOptionsAllowed(true)
                .setUnmatchedOptionsArePositionalParams(true);
    }

    private static CommandLine.ParseResult parse(CommandLine line, List<String> options, List<String> arguments) {
        try {
            // Picocli would take an unknown option for an argument, and complain about a later word or not at all.
            Optional<String> unknown = unknownOption(options, List.of(line));
            if (unknown.isPresent()) throw new ParameterException(line, unknown.get());
            return line.parseArgs(arguments.toArray(String[]::new));
        } catch (ParameterException misuse) {
            String message = misuse instanceof UnmatchedArgumentException surplus
                    ? unknown("argument", surplus.getUnmatched().getFirst(), List.of())
                    : misuse.getMessage();
            String synopsis = new Help(line.getCommandSpec(), Help.defaultColorScheme(Help.Ansi.OFF)).fullSynopsis();
            throw new IllegalArgumentException(message + "\n" + synopsis.stripTrailing(), misuse);
        }
    }

    /** @param options those before the name: the value of a misspelled one has been taken for the action */
    private IllegalArgumentException noAction(Optional<String> name, List<String> options) {
        List<String> shown = methods.values().stream()
                .map(method -> method.getAnnotation(CommandLine.Command.class))
                .map(CommandLine.Command::name)
                .toList();
        String problem = unknownOption(
                        options, methods.values().stream().map(this::model).toList())
                .or(() -> name.map(word -> unknown("action", word, shown)))
                .orElse("An action is missing");
        return new IllegalArgumentException(problem + "\nActions: " + String.join(", ", shown));
    }

    /** The message for the first option that none of these actions has. */
    private static Optional<String> unknownOption(List<String> options, List<CommandLine> actions) {
        var known = new TreeMap<String, OptionSpec>();
        actions.forEach(action -> known.putAll(action.getCommandSpec().optionsMap()));
        List<String> shown = known.entrySet().stream()
                .filter(option -> !option.getValue().hidden())
                .map(Map.Entry::getKey)
                .toList();
        return options.stream()
                .filter(option -> !known.containsKey(option))
                .findFirst()
                .map(option -> unknown(
                        "argument",
                        option,
                        Stream.concat(shown.stream(), TOOL_OPTIONS.stream()).toList()));
    }

    private static String unknown(String kind, String word, Collection<String> known) {
        return "Unknown " + kind + ": '" + PrintableText.of(word) + "'"
                + SimilarWord.to(word, known)
                        .map(similar -> ". Did you mean " + similar + "?")
                        .orElse("");
    }

    private static int invoke(Method method, Object actions, Object[] values) {
        try {
            method.setAccessible(true);
            return method.invoke(actions, values) instanceof Integer exitCode ? exitCode : 0;
        } catch (ReflectiveOperationException failure) {
            if (failure.getCause() instanceof RuntimeException thrown) throw thrown;
            if (failure.getCause() instanceof IOException thrown) throw new FileProblem(thrown);
            if (failure.getCause() instanceof Error thrown) throw thrown;
            throw new IllegalStateException("Could not call " + method, failure);
        }
    }
}
