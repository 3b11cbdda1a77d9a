package io.mobula.workflow;

import io.mobula.api.spi.SetUse;
import io.mobula.run.exec.Blocks;
import io.mobula.run.exec.FactNames;
import io.mobula.run.exec.FanOut;
import io.mobula.run.exec.KeyDigests;
import io.mobula.run.exec.Policy;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StepFailure;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.exec.TaskCode;
import io.mobula.run.exec.TaskStep;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.Failure;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StepArguments;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import io.mobula.run.partition.InputMapping;
import io.mobula.workflow.folder.FilePlan;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs a step for each file, in the decider. {@code STEP/plan} finds the changed partitions, {@code STEP/files[N]/run} runs
 * the user's body for each, and the step itself merges the results into a version of its asset.
 *
 * @param policy that of the user's step, which applies to each file
 */
record FileSteps(String path, Policy policy, TaskStep.Call call, Partitions.ByFile partitions) {
    Value run(Scope scope) {
        TaskAssets declared = policy.assets();
        TaskAssets.Output output = declared.produces().getFirst();
        StepArguments values = call.identity().arguments().orElseThrow();
        String code = new HashInput()
                .text(output.code())
                .number(values.recipe())
                .list(values.values(), HashInput::number)
                .sha256();

        Value plan = own(
                scope,
                planPath(),
                new TaskAssets(
                        List.of(),
                        declared.reads(),
                        declared.sources(),
                        Optional.empty(),
                        declared.mappings(),
                        declared.sourceMappings()),
                key -> new FileBodies.Plan(
                        output.name(), partitions, declared.reads(), code + key.declared(), key.whole()));
        // A dry run may have a stand-in.
        List<Value> results =
                scope.load(plan) instanceof FileBodies.Planned planned ? process(scope, planned) : List.of();
        Value outputs = scope.gather(results);
        return own(
                scope,
                path,
                withInputsOfPlan(declared.produces()),
                key -> new FileBodies.Merge(output.name(), code + key.declared(), plan, outputs));
    }

    private String planPath() {
        return StepPaths.child(path, "plan");
    }

    /** The assets of a step that reads the same versions as the plan. */
    private TaskAssets withInputsOfPlan(List<TaskAssets.Output> outputs) {
        List<String> sources = List.of(planPath() + TaskAssets.READ);
        Map<String, InputMapping> mappings = policy.assets().mappings();
        return new TaskAssets(outputs, List.of(), sources, Optional.empty(), mappings, mappings);
    }

    /** For each partition: its outputs, or the text of its failure. */
    private List<Value> process(Scope scope, FileBodies.Planned planned) {
        List<FilePlan.Part> parts = planned.plan().parts();
        if (parts.isEmpty()) return List.of();
        return Blocks.run(
                scope,
                StepPaths.child(path, "files"),
                Policy.NONE,
                all -> FanOut.DEFAULT.run(
                        all, parts.size(), (item, index) -> process(item, planned, parts.get(index))));
    }

    private Value process(Scope item, FileBodies.Planned planned, FilePlan.Part part) {
        UnaryOperator<TaskCode.Saved> withFiles = user -> {
            var input = new FileBodies.Input(
                    planned.folders(), part, planned.state().recipe());
            Value files = item.save(input, "the files of " + item.path());
            return new TaskCode.Saved(
                    new FileBodies.OnePart(user.body(), files),
                    user.method(),
                    Stream.concat(user.arguments().stream(), Stream.of(files)).toList());
        };
        // Inputs cost an entry for each file. The body needs them only to find the partitions and places of further
        // ones.
        TaskAssets inputs = policy.assets().reads().size() > 1 ? withInputsOfPlan(List.of()) : TaskAssets.NONE;
        try {
            return task(item, StepPaths.child(item.path(), "run"), policy.withAssets(inputs), withFiles, true);
        } catch (StepFailure failed) {
            if (failed.isCancel() || failed.failure().reason() == Failure.Reason.CODE_CHANGED) throw failed;
            return item.save(failed.failure().describe(), "the failure of " + item.path());
        }
    }

    /** These steps depend on the earlier version of the asset, which no key of a cache has. */
    private Value own(Scope scope, String step, TaskAssets assets, Function<KeyDigests, StepBody> body) {
        return task(
                scope,
                step,
                Policy.NONE.withAssets(assets),
                user -> new TaskCode.Saved(
                        body.apply(KeyDigests.of(
                                scope,
                                policy,
                                user,
                                policy.assets().produces().getFirst().name())),
                        user.method(),
                        List.of()),
                false);
    }

    private Value task(
            Scope scope, String step, Policy options, UnaryOperator<TaskCode.Saved> body, boolean isCacheable) {
        var code = new Code(call.code(), body, isCacheable);
        return TaskStep.run(scope, step, options, new TaskStep.Call(code, call.identity()), Optional.empty());
    }

    /** Another body, which a replay knows by the user's code and values. */
    private record Code(TaskCode user, UnaryOperator<Saved> body, boolean isCacheable) implements TaskCode {
        @Override
        public long hash() {
            return user.hash();
        }

        @Override
        public StepArguments digests(Scope scope) {
            return user.digests(scope);
        }

        @Override
        public Collection<Integer> setSizes(Scope scope) {
            return user.setSizes(scope);
        }

        @Override
        public ProjectDigests projectDigests() {
            return user.projectDigests();
        }

        @Override
        public boolean runsOffNode() {
            return user.runsOffNode();
        }

        @Override
        public SetUse setUse() {
            return user.setUse();
        }

        @Override
        public FactNames factNames() {
            return user.factNames();
        }

        @Override
        public Class<?> resultType() {
            return Object.class;
        }

        @Override
        public Saved save(Scope scope, String effectId) {
            return body.apply(user.save(scope, effectId));
        }
    }
}
