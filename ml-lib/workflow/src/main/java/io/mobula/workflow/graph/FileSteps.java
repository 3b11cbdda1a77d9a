package io.mobula.workflow.graph;

import io.mobula.api.Task;
import io.mobula.run.log.FileStep;
import io.mobula.run.log.StepPaths;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Collects the descriptions of a file's steps while its graph is wired, which is when their paths are known. */
public final class FileSteps {
    /** Judges all items of a map before the first one starts. */
    public interface ItemCheck {
        /** Says why the map must not run with these items; empty if it may. */
        Optional<String> refusal(List<@Nullable Object> items);
    }

    /** The steps of a file that only evaluate its expressions. */
    public enum Role {
        /** A task that computes a value. */
        VALUE,
        /** A task that fails unless its condition holds. */
        ASSERTION,
        /** A block whose first task chooses a case. Each case judges the outer steps that it reads. */
        SWITCH
    }

    private static final ScopedValue<FileSteps> CURRENT = ScopedValue.newInstance();

    private final UnaryOperator<String> pathOf;
    private final Map<String, FileStep> byPath = new LinkedHashMap<>();
    private final Map<String, Task<?>> executed = new HashMap<>();
    private final Map<String, ItemCheck> itemChecks = new HashMap<>();
    private final Map<String, Role> roles = new HashMap<>();

    /** @param pathOf gives the path that a step with this name gets at the present point of the wiring */
    public FileSteps(UnaryOperator<String> pathOf) {
        this.pathOf = pathOf;
    }

    public <T> T collect(Supplier<T> wiring) {
        return ScopedValue.where(CURRENT, this).call(wiring::get);
    }

    /** Describes the step that is wired next. Call it only within {@link #collect}. */
    public static void note(String name, FileStep step) {
        FileSteps steps = CURRENT.get();
        steps.byPath.put(steps.pathOf.apply(name), step);
    }

    /**
     * Lets the task that is wired next execute this body in place of its own, which still identifies it. Both must read the
     * same results. So a check can become stricter, and stored results, caches and versions stay valid.
     */
    public static void execute(String name, Task<?> body) {
        FileSteps steps = CURRENT.get();
        steps.executed.put(steps.pathOf.apply(name), body);
    }

    public Optional<Task<?>> executedAt(String path) {
        return Optional.ofNullable(executed.get(path));
    }

    /** Gives a check to the map that is wired next. The check is no part of the workflow's fingerprint. */
    public static void checkItems(String name, ItemCheck check) {
        FileSteps steps = CURRENT.get();
        steps.itemChecks.put(steps.pathOf.apply(name), check);
    }

    public Optional<ItemCheck> itemCheckAt(String path) {
        return Optional.ofNullable(itemChecks.get(path));
    }

    /** Gives a role to the step that is wired next. */
    public static void noteRole(String name, Role role) {
        FileSteps steps = CURRENT.get();
        steps.roles.put(steps.pathOf.apply(name), role);
    }

    public boolean is(String path, Role role) {
        return roles.get(path) == role;
    }

    /** Adds the steps of an inner workflow, which runs as the step with this name. */
    public void addInner(String name, Map<String, FileStep> inner) {
        inner.forEach((path, step) -> byPath.put(StepPaths.child(pathOf.apply(name), path), step));
    }

    public Map<String, FileStep> byPath() {
        return byPath;
    }
}
