package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.run.log.StepPaths;
import io.mobula.workflow.Join;
import io.mobula.workflow.Out;
import io.mobula.workflow.file.body.SwitchRecipe;
import io.mobula.workflow.file.body.ValueRecipe;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.graph.FileSteps;
import io.mobula.yaml.YamlNode;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a step {@code switch}. It becomes a block with a task that chooses, a block for each case, and a task for the result. */
record SwitchReader(FileContext file, ValueReader values) {
    static final List<String> KEYS = List.of("cases", "default");

    private static final int MAX_CASES = 100;

    /** @param key empty for the default */
    private record Case(String name, Optional<String> key, Step steps) {}

    Step read(YamlNode node, StepOptions options) {
        Expression value = values.template(node.get("switch")).expression();
        YamlNode listed = node.get("cases");
        if (listed.fields().isEmpty() || listed.fields().size() > MAX_CASES)
            throw listed.mistake("a switch needs 1 to " + MAX_CASES + " cases");
        var cases = new ArrayList<Case>();
        file.problems().eachField(node, "cases", field -> {
            String key = field.key().text();
            if (key.contains("${{"))
                throw field.key().mistake("a case cannot have expressions. Use steps with \"when\"");
            String name = field.key().checked(() -> StepPaths.checkName("case-" + URLEncoder.encode(key, UTF_8)));
            cases.add(new Case(name, Optional.of(key), steps(field.value())));
        });
        node.find("default").ifPresent(steps -> cases.add(new Case("default", Optional.empty(), steps(steps))));
        var choice = new SwitchRecipe(
                value, cases.stream().flatMap(one -> one.key().stream()).toList(), node.has("default"));
        return new Step(
                cases.stream().map(one -> one.steps().shape()).reduce(Shape::or).orElse(Shape.ANY), outs -> {
                    FileSteps.noteRole(options.name(), FileSteps.Role.SWITCH);
                    return options.apply(outs.w().block(options.name()), outs)
                            .run(() -> GroupReader.untyped(wire(outs.inner(), choice, cases)));
                });
    }

    private Step steps(YamlNode node) {
        return new GroupReader(file)
                .group(node, Optional.empty(), values.names().inner());
    }

    private Out<?> wire(Outs outs, SwitchRecipe choice, List<Case> cases) {
        // The join rule of the switch has judged the outer steps already.
        Join join = values.hasJoin() ? Join.ALL_DONE : Join.ALL_SUCCEEDED;
        Out<?> chosen = outs.decision("choose").join(join).run(outs.body(choice));
        Outs results = outs.inner();
        Expression result = new Expression.Literal(null);
        for (Case one : cases) {
            results.own()
                    .put(
                            one.name(),
                            outs.w()
                                    .block(one.name())
                                    .join(join)
                                    .when(new SwitchRecipe.IsChosen(
                                            chosen, one.key().orElse(null)))
                                    .run(() -> GroupReader.untyped(
                                            one.steps().wiring().wire(outs.inner()))));
            result = Expression.orElse(new Expression.Read(one.name()), result);
        }
        return outs.decision("result").join(Join.NONE_FAILED_ONE_SUCCEEDED).run(results.body(new ValueRecipe(result)));
    }
}
