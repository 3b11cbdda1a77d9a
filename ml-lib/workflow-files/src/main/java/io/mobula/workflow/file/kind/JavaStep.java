package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.ANY;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;

import io.mobula.api.Action;
import io.mobula.api.Task;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.workflow.Command;
import io.mobula.workflow.HttpCall;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.RecordRecipe;
import io.mobula.workflow.file.expression.Builtin;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.YamlNode;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The step {@code java}, whose body is a record of the user's program. */
public final class JavaStep implements RecipeKind {
    private static final List<Class<?>> TIMES =
            List.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class, Date.class);

    @Override
    public StepSetting schema() {
        return StepSetting.of("java", TEXT, "The class of a record that is a Task or an Action.")
                .literal()
                .example("com.acme.Load");
    }

    @Override
    public List<StepSetting> besides() {
        return List.of(
                StepSetting.of("with", ANY, "The components of a record.").map().optional());
    }

    @Override
    public TaskPlan plan(StepSource step) {
        YamlNode name = step.main();
        Class<?> type = step.file().findClass(name);
        boolean isTask = Task.class.isAssignableFrom(type);
        if (!type.isRecord() || isTask == Action.class.isAssignableFrom(type))
            throw name.mistake(
                    type.getName() + " must be a record that implements either io.mobula.api.Task or Action");
        try {
            int before = step.problems().count();
            List<Expression> arguments = arguments(type, step.node(), step.values());
            if (step.problems().count() > before) return TaskPlan.BROKEN;
            var recipe = new RecordRecipe(type, name.checked(() -> codeHash(type, isTask)), arguments);
            var plan = new TaskPlan(recipe, result(type));
            if (isTask || !recipe.isConstant()) return plan;
            return plan.asAction((Action) name.checked(() -> recipe.create(Sources.NONE)));
        } catch (LinkageError | TypeNotPresentException broken) {
            throw name.mistake("the class cannot be loaded: " + broken);
        }
    }

    private static List<Expression> arguments(Class<?> type, YamlNode step, ValueReader values) {
        Problems problems = values.problems();
        List<RecordComponent> components = List.of(type.getRecordComponents());
        Optional<YamlNode> with = step.find("with");
        with.ifPresent(given -> problems.allow(
                given, components.stream().map(RecordComponent::getName).toList()));
        var arguments = new ArrayList<Expression>();
        for (RecordComponent component : components)
            problems.check(() -> arguments.add(argument(
                    values,
                    component,
                    with.flatMap(given -> given.find(component.getName()))
                            .orElseThrow(() -> with.orElse(step.get("java"))
                                    .mistake("\"with\" lacks \"" + component.getName() + "\", a component of the type "
                                            + component.getType().getSimpleName())))));
        return List.copyOf(arguments);
    }

    private static Expression argument(ValueReader values, RecordComponent component, YamlNode node) {
        Checked given =
                component.getType() == String.class && node.isSingle() ? values.textArgument(node) : values.data(node);
        Checked value = TIMES.contains(component.getType()) ? Builtin.shiftedAsTime(given) : given;
        if (ValueReader.isConstant(value.expression())) {
            var _ = node.checked(() -> RecordRecipe.convert(value.expression().evaluate(Sources.NONE), component));
        }
        return value.expression();
    }

    private static long codeHash(Class<?> type, boolean isTask) {
        var code = new BodyCode(
                type.getName().replace('.', '/'),
                isTask ? "call" : "run",
                isTask ? "()Ljava/lang/Object;" : "()V",
                MethodHandleInfo.REF_invokeVirtual);
        return CodeHash.of(Body.of(code, new Object[0], type.getClassLoader()));
    }

    /** The components of a record that the task returns are its fields. Of other results nothing is known. */
    private static Shape result(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.getName().equals("call") && method.getParameterCount() == 0)
                .map(Method::getReturnType)
                .filter(result ->
                        result.isRecord() && result != Command.Result.class && result != HttpCall.Answer.class)
                .findFirst()
                .map(result -> Shape.object(Arrays.stream(result.getRecordComponents())
                        .collect(Collectors.toMap(RecordComponent::getName, _ -> Shape.ANY))))
                .orElse(Shape.ANY);
    }
}
