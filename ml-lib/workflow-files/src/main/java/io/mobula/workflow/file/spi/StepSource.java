package io.mobula.workflow.file.spi;

import io.mobula.workflow.Asset;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.YamlNode;
import java.util.List;

/**
 * One step as its file gives it.
 *
 * @param node all keys of the step
 * @param field the key of its kind, with the value
 */
public record StepSource(
        String name, YamlNode node, YamlNode.Field field, List<Asset> produces, ValueReader values, SourceFile file) {
    /** The value under the key of its kind. */
    public YamlNode main() {
        return field.value();
    }

    public Problems problems() {
        return values.problems();
    }
}
