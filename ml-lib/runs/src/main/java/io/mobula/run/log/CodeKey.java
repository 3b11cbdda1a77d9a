package io.mobula.run.log;

import io.mobula.run.record.Field;
import java.util.Comparator;

/**
 * Names one of the digests by which a {@link Registration} shows that an asset would be made differently today.
 *
 * @param step the path of a producing step, without the numbers of items and rounds
 * @param isPlace true for the place of an asset that the step produces or reads; false for the code that produces it
 */
public record CodeKey(
        @Field(1) String step,
        @Field(2) String asset,
        @Field(3) boolean isPlace) {
    public static final Comparator<CodeKey> ORDER =
            Comparator.comparing(CodeKey::step).thenComparing(CodeKey::asset).thenComparing(CodeKey::isPlace);

    public static CodeKey ofCode(String path, String asset) {
        return new CodeKey(StepPaths.label(path), asset, false);
    }

    public static CodeKey ofPlace(String path, String asset) {
        return new CodeKey(StepPaths.label(path), asset, true);
    }

    /** The key in the workflow that runs this key's workflow as the given step. */
    public CodeKey within(String outerStep) {
        return new CodeKey(StepPaths.child(outerStep, step), asset, isPlace);
    }
}
