package io.mobula.run.exec;

import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The checks that are stored with the code of a workflow: one for its input, and those for its signals. */
public record JsonChecks(List<Named> all) {
    /** The name of the check of the input. No signal can have it. */
    public static final String INPUT = "!input";

    /** The name of the entry whose text is the name of the workflow's file. Only a workflow from a file has it. */
    public static final String FILE = "!file";

    /** The name of a signal that stands for all names. Code has it if it names its signals only when it runs. */
    public static final String ANY_SIGNAL = "mobula.any";

    public static final JsonChecks NONE = new JsonChecks(List.of());

    /** @param text a stored {@link JsonCheck} */
    public record Named(String name, String text) {}

    public Value save(Values values) {
        if (all.isEmpty()) return Value.NOTHING;
        String text = all.stream().map(one -> one.name + "\t" + one.text).collect(Collectors.joining("\n"));
        return values.save(text, "the types of the input and the signals");
    }

    public static JsonChecks load(Value saved, Values values) {
        return new JsonChecks(((String) Objects.requireNonNullElse(values.load(saved), ""))
                .lines()
                .map(line -> line.split("\t", 2))
                .map(parts -> new Named(parts[0], parts[1]))
                .toList());
    }

    public Optional<String> file() {
        return all.stream()
                .filter(one -> one.name.equals(FILE))
                .map(Named::text)
                .findFirst();
    }

    public List<String> signals() {
        return all.stream()
                .map(Named::name)
                .filter(name -> !name.equals(INPUT) && !name.equals(FILE))
                .distinct()
                .toList();
    }

    /** The form of the first check with this name; empty if there is none that this process can read. */
    public Optional<FormField> form(String name) {
        return all.stream()
                .filter(one -> one.name.equals(name))
                .findFirst()
                .flatMap(one -> JsonCheck.parse(one.text))
                .map(JsonCheck::form);
    }

    public boolean has(String name) {
        return all.stream().anyMatch(one -> one.name.equals(name));
    }

    /** Throws {@link IllegalArgumentException} if there are checks of this name, and all refuse the text. */
    public void check(String name, String json) {
        Optional<IllegalArgumentException> refusal = Optional.empty();
        for (Named one : all) {
            if (!one.name.equals(name)) continue;
            try {
                JsonCheck.parse(one.text).ifPresent(check -> check.check(json));
                return;
            } catch (IllegalArgumentException misfit) {
                refusal = Optional.of(misfit);
            }
        }
        if (refusal.isPresent()) throw refusal.get();
    }
}
