package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.file.StepReader.Verb;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the key that says what a step does, and checks that the step's other keys belong to it. */
record MainKey(Problems problems, StepKinds kinds) {
    /** The kinds that {@code mobula-ml} brings, for a program that depends on fewer modules. */
    private static final List<String> OF_ML = List.of("python", "notebook", "sweep", "train", "table");

    /** That of a {@link StepKind} or of a verb. Empty if a mistake is noted. */
    Optional<String> of(YamlNode.Field step) {
        YamlNode node = step.value();
        Predicate<String> isMissing = key -> node.has(key) && !kinds.byKey().containsKey(key);
        if (isMissing.test("s3"))
            throw step.key()
                    .mistake(
                            "the step needs the S3 module. Start with `mobula --with s3`, or add the dependency io.mobula:mobula-s3");
        if (OF_ML.stream().anyMatch(isMissing))
            throw step.key().mistake("the step needs the dependency io.mobula:mobula-ml");
        int before = problems.count();
        problems.allow(node, kinds.stepKeys());
        List<String> all = Stream.concat(
                        kinds.byKey().keySet().stream(),
                        Stream.of(Verb.values()).map(Verb::key))
                .toList();
        var given = new ArrayList<>(all.stream().filter(node::has).toList());
        boolean repeats = node.has(Verb.FOR_EACH.key()) || node.has(Verb.UNTIL.key());
        if (repeats) given.remove(Verb.STEPS.key());
        if (given.isEmpty() && problems.count() > before) return Optional.empty(); // probably a misspelt verb
        if (given.isEmpty())
            throw step.key().mistake("the step does nothing. Give it one of the keys " + String.join(", ", all));
        if (given.size() > 1)
            throw step.key()
                    .mistake("the step has both " + quote(given.get(0)) + " and " + quote(given.get(1))
                            + (repeats ? ". Put the work that is repeated under \"steps\"" : ". Make two steps"));
        for (YamlNode.Field field : node.fields()) checkBelongs(field.key(), given.getFirst(), all);
        return Optional.of(given.getFirst());
    }

    private void checkBelongs(YamlNode key, String main, List<String> all) {
        if (main.equals(key.text()) || keysOf(main).contains(key.text())) return;
        List<String> owners = all.stream()
                .filter(other -> keysOf(other).contains(key.text()))
                .map(other -> other.equals(Verb.STEPS.key()) ? "a block of \"steps\"" : quote(other))
                .toList();
        if (!owners.isEmpty())
            problems.add(key.mistake(quote(key.text()) + " belongs to " + String.join(" or ", owners) + ", not to "
                    + quote(main) + (belongsBelow(main, key.text()) ? ". Indent it below " + quote(main) : "")));
    }

    private List<String> keysOf(String main) {
        StepKinds.Entry kind = kinds.byKey().get(main);
        return kind == null ? Verb.find(main).orElseThrow().keys : kind.keys();
    }

    private boolean belongsBelow(String main, String key) {
        StepKinds.Entry kind = kinds.byKey().get(main);
        if (kind != null) return kind.hasBelow(key);
        return (main.equals(Verb.START.key()) && List.of("input", "every").contains(key))
                || (main.equals(Verb.WAIT_FOR.key()) && key.equals("every"));
    }
}
