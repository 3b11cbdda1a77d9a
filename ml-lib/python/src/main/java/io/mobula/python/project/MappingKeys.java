package io.mobula.python.project;

import io.mobula.yaml.YamlNode;

/** Checks the keys in a value that a YAML file gives to Python. They all arrive as texts. */
public final class MappingKeys {
    private MappingKeys() {}

    /** Throws {@link io.mobula.yaml.Mistake} for a key such as {@code 1}, which {@code weights.get(1)} would not find. */
    public static void check(YamlNode value) {
        if (value.isSingle()) return;
        if (!value.isMapping()) {
            value.items().forEach(MappingKeys::check);
            return;
        }
        for (YamlNode.Field field : value.fields()) {
            YamlNode key = field.key();
            if (!(key.typed() instanceof String))
                throw key.mistake("Python would get the key " + key.text() + " as a text. Put it in quotation marks,"
                        + " or pass a list of pairs and call dict() on it");
            check(field.value());
        }
    }
}
