package io.mobula.workflow.file;

import static io.mobula.workflow.file.reading.VisibleNames.STEPS;

import io.mobula.run.exec.FanOut;
import io.mobula.workflow.AfterFailure;
import io.mobula.workflow.GraphBlock;
import io.mobula.workflow.GraphMap;
import io.mobula.workflow.Out;
import io.mobula.workflow.file.body.OutcomeFields;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Names;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.workflow.graph.FileSteps;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Reads groups of steps: those of a file, of a block with its handlers, and of a map. */
record GroupReader(FileContext file) {
    static final List<String> BLOCK_KEYS = List.of("result", "on-failure", "finally", "after-failure");
    static final List<String> MAP_KEYS =
            List.of("steps", "result", "as", "concurrency", "min-success", "drop-skipped", "after-failure");
    private static final String OUTCOME = "outcome";

    private static final Shape FAILURE = Shape.object(Map.of("path", Shape.TEXT, "message", Shape.TEXT));

    /**
     * The steps of a group, in the order of their wiring.
     *
     * @param last the result of the last step if there is only one, and else null
     */
    record Members(Map<String, Step> steps, Checked last) {
        void wire(Outs outs) {
            steps.forEach((name, step) -> outs.own().put(name, step.wiring().wire(outs)));
        }
    }

    /** The keys {@code steps} and {@code result} of a mapping. */
    Step body(YamlNode owner, VisibleNames names) {
        return group(owner.get("steps"), owner.find("result"), names);
    }

    Step group(YamlNode node, Optional<YamlNode> resultNode, VisibleNames names) {
        return group(members(node, names), resultNode, names);
    }

    private Step group(Members members, Optional<YamlNode> resultNode, VisibleNames names) {
        Checked result = resultNode
                .map(new ValueReader(file.problems(), names, false)::data)
                .orElse(members.last());
        return new Step(result.shape(), outs -> {
            members.wire(outs);
            return outs.value(result.expression());
        });
    }

    /** Reads the steps of a group, and declares their names. */
    Members members(YamlNode node, VisibleNames names) {
        if (!node.isMapping() || node.fields().isEmpty())
            throw node.mistake("expected the name of each step as a key, such as \"load:\", with the step below it");
        var fields = new TreeMap<String, YamlNode.Field>();
        for (YamlNode.Field field : node.fields()) {
            String name = field.key().text();
            file.problems().check(() -> checkName(field.key(), names));
            fields.put(name, field);
            names.declare(STEPS + name, Shape.ANY);
        }
        AssetOrder assets = file.reader().hasCatalog() ? new AssetOrder(fields) : AssetOrder.NONE;
        var order = new StepOrder(fields, assets, file.problems());
        var steps = new LinkedHashMap<String, Step>();
        for (String name : order.sorted()) {
            YamlNode.Field field = Objects.requireNonNull(fields.get(name));
            YamlNode stepNode = field.value();
            Step step = file.problems()
                    .attempt(() -> new StepReader(file, names).read(field, assets.before(field)))
                    .orElse(Step.BROKEN);
            steps.put(STEPS + name, step);
            names.declare(STEPS + name, step.shape());
            if (stepNode.isMapping() && stepNode.has("when")) names.markConditional(STEPS + name);
        }
        List<String> last = order.last();
        return new Members(steps, last.size() == 1 ? names.resolve(STEPS + last.getFirst()) : Checked.literal(null));
    }

    private static void checkName(YamlNode key, VisibleNames names) {
        if (names.find(STEPS + ValueReader.name(key)).isPresent())
            throw key.mistake(Mistake.quote(key.text()) + " is also the name of a step further out. Rename one");
    }

    Step block(YamlNode node, StepOptions options, VisibleNames around) {
        VisibleNames names = options.namesWithin(around);
        Problems problems = file.problems();
        VisibleNames ofHandlers = names.withoutCache(); // an alert or a cleanup must happen in each run
        Optional<Step> onFailure = problems.read(
                node, "on-failure", steps -> group(steps, Optional.empty(), ofHandlers.inner("failure", FAILURE)));
        // The item of a map may have this name, and keeps it.
        boolean hasOutcome = names.find(OUTCOME)
                .map(outer -> outer.shape().equals(OutcomeFields.SHAPE))
                .orElse(true);
        VisibleNames lastNames = hasOutcome ? ofHandlers.inner(OUTCOME, OutcomeFields.SHAPE) : ofHandlers.inner();
        Optional<Step> last = problems.read(node, "finally", steps -> group(steps, Optional.empty(), lastNames));
        boolean readsOutcome = lastNames.hasRead(OUTCOME);
        Optional<AfterFailure> afterFailure = afterFailure(node);
        VisibleNames bodyNames = names.inner();
        Members members = members(node.get("steps"), bodyNames);
        Step body = group(members, node.find("result"), bodyNames);
        var whole = new Step(body.shape(), outs -> {
            GraphBlock block = options.apply(outs.w().block(options.name()), outs);
            if (onFailure.isPresent())
                block = block.onFailure(failure -> onFailure.get().wiring().wire(outs.inner("failure", failure)));
            if (afterFailure.isPresent()) block = block.afterFailure(afterFailure.get());
            if (last.isPresent() && readsOutcome)
                block = block.andFinallyWith(
                        end -> last.get().wiring().wire(outs.inner(OUTCOME, end.map(new OutcomeFields()))));
            else if (last.isPresent())
                block = block.andFinally(() -> last.get().wiring().wire(outs.inner()));
            return block.run(() -> untyped(body.wiring().wire(outs.inner())));
        });
        // A pool may let the items use one file in turn.
        return node.has("pool") ? whole : whole.containing(members.steps());
    }

    Step map(YamlNode node, StepOptions options, ValueReader values) {
        Problems problems = file.problems();
        Checked items = values.withoutJoin().data(node.get("for-each"), Shape.Kind.LIST);
        boolean isList = items.shape().kind() == Shape.Kind.LIST;
        String item = problems.read(node, "as", GroupReader::itemName).orElse("item");
        int concurrency = problems.read(node, "concurrency", count -> new FanOut(count.whole(), 1).concurrency())
                .orElse(FanOut.DEFAULT.concurrency());
        double share = problems.read(node, "min-success", value -> new FanOut(1, value.number()).minSuccess())
                .orElse(FanOut.DEFAULT.minSuccess());
        boolean dropsSkipped =
                problems.read(node, "drop-skipped", YamlNode::flag).orElse(false);
        Optional<AfterFailure> afterFailure = afterFailure(node);
        if (!node.has("steps")) throw node.mistake("\"for-each\" needs \"steps\" with the steps for each item");
        VisibleNames names =
                values.names().inner(item, isList ? items.shape().others().orElseThrow() : Shape.ANY);
        Members members = members(node.get("steps"), names);
        Step body = group(members, node.find("result"), names);
        // Items that run one after another may replace each other's files on purpose.
        Optional<ItemTargets> targets = concurrency == 1 ? Optional.empty() : ItemTargets.of(item, members.steps());
        return new Step(Shape.listOf(body.shape()), outs -> {
            targets.ifPresent(check -> FileSteps.checkItems(options.name(), check));
            Expression list = items.expression();
            Out<List<Object>> all = untyped(isList ? outs.value(list) : outs.derive(list, true));
            GraphMap<Object> map = outs.w().map(options.name(), all);
            if (dropsSkipped) map = map.dropSkipped();
            if (afterFailure.isPresent()) map = map.afterFailure(afterFailure.get());
            return options.apply(map.concurrency(concurrency).minSuccess(share), outs)
                    .each(one -> untyped(body.wiring().wire(outs.inner(item, one))));
        });
    }

    private Optional<AfterFailure> afterFailure(YamlNode owner) {
        return file.problems().read(owner, "after-failure", word -> word.constant(AfterFailure.class));
    }

    private static String itemName(YamlNode node) {
        String name = ValueReader.name(node);
        if (Names.GROUPS.contains(name) || name.matches("true|false|null|and|or|not|failure|cause"))
            throw node.mistake(Mistake.quote(name) + " has a meaning in expressions. Choose another name");
        return name;
    }

    @SuppressWarnings("unchecked") // the shapes of a file take the place of Java's types
    static <T> Out<T> untyped(Out<?> out) {
        return (Out<T>) out;
    }
}
