package io.mobula.bytecode;

import io.mobula.bytecode.StaticAccess.Field;
import io.mobula.bytecode.StaticAccess.Kind;
import io.mobula.bytecode.StaticAccess.Origin;
import io.mobula.bytecode.StaticAccess.Parameter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Finds the calls that change a static through an argument, such as {@code load(RATES)}. The argument may pass through
 * any number of methods. Confined to one thread.
 */
final class PassedStatics {
    record Argument(Origin from, Parameter to, String caller, int line) {}

    private final List<Argument> arguments = new ArrayList<>();
    private final Set<Parameter> changed = new HashSet<>();

    void add(Argument argument) {
        arguments.add(argument);
    }

    void addChanged(Parameter parameter) {
        changed.add(parameter);
    }

    /** @param target gives the method that runs for the method that a call names */
    List<StaticAccess> changes(UnaryOperator<String> target) {
        if (changed.isEmpty()) return List.of();
        Map<String, String> targets = new HashMap<>();
        Map<Parameter, List<Argument>> byParameter = new HashMap<>();
        for (Argument argument : arguments) {
            var to = new Parameter(targets.computeIfAbsent(argument.to.method(), target), argument.to.slot());
            byParameter.computeIfAbsent(to, _ -> new ArrayList<>()).add(argument);
        }
        var found = new ArrayList<StaticAccess>();
        var waiting = new ArrayDeque<>(changed);
        while (!waiting.isEmpty()) {
            for (Argument argument : byParameter.getOrDefault(waiting.remove(), List.of())) {
                if (argument.from instanceof Field field)
                    found.add(StaticAccess.of(field, Kind.CHANGES_BY_CALL, argument.caller, argument.line));
                if (argument.from instanceof Parameter outer && changed.add(outer)) waiting.add(outer);
            }
        }
        return found;
    }
}
