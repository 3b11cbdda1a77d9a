package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.yaml.Decimals;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.stream.Stream;

/** The form that the value of a {@link StepSetting} has in a file. */
sealed interface SettingForm {
    /** @param isLiteral whether it cannot have expressions */
    record Value(StepSetting.Type type, boolean isLiteral) implements SettingForm {
        /** The value of a literal setting. Throws {@link Mistake}. */
        Object read(YamlNode node) {
            return switch (type) {
                case INTEGER -> Long.valueOf(node.whole());
                case NUMBER ->
                    Decimals.parse(node.text()).<Object>map(exact -> exact).orElseGet(node::number);
                case BOOLEAN -> node.flag();
                case DURATION -> node.duration();
                case SIZE -> node.size().count();
                default -> node.text();
            };
        }
    }

    record Choice(List<String> words) implements SettingForm {}

    /** @param oneOf the keys of which exactly one is given; empty if there is no such rule */
    record Group(List<StepSetting> parts, List<String> oneOf) implements SettingForm {
        List<String> keys() {
            return parts.stream().map(part -> part.key).toList();
        }

        StepSetting part(String key) {
            return parts.get(keys().indexOf(key));
        }

        /** The settings of which a file must give at least one for this part: itself and its replacements, or none. */
        List<StepSetting> requiredFor(StepSetting part) {
            if (!part.presence.isRequired() || oneOf.contains(part.key)) return List.of();
            return Stream.concat(
                            Stream.of(part),
                            parts.stream()
                                    .filter(other -> other.presence.replaced().contains(part.key)))
                    .toList();
        }

        void checkHas(List<String> named) {
            for (String key : named)
                if (!keys().contains(key))
                    throw new IllegalArgumentException(
                            "A rule names " + quote(key) + ", but its group has only " + String.join(", ", keys()));
        }
    }

    record ListOf(StepSetting item) implements SettingForm {
        /** Throws {@link Mistake}. */
        List<YamlNode> items(YamlNode node) {
            return node.isMapping() && !(item.form instanceof Value) ? List.of(node) : node.items();
        }
    }

    record MapOf(StepSetting value) implements SettingForm {}

    record Either(StepSetting withKeys, StepSetting other) implements SettingForm {
        StepSetting of(YamlNode node) {
            return node.isMapping() ? withKeys : other;
        }
    }
}
