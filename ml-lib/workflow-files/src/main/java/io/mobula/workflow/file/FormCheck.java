package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.file.reading.Problems;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.stream.Collectors;

/** Checks the keys, rules and literal values of a step against the settings of its kind. It reads no expressions. */
record FormCheck(Problems problems) {
    void check(StepSetting setting, YamlNode.Field field) {
        problems.check(() -> checkForm(setting, field));
    }

    private void checkForm(StepSetting setting, YamlNode.Field field) {
        YamlNode node = field.value();
        switch (setting.form) {
            case SettingForm.Value value -> {
                if (value.isLiteral()) {
                    var _ = value.read(node);
                }
            }
            case SettingForm.Choice(List<String> words) -> {
                var _ = node.choice(words);
            }
            case SettingForm.Either either -> checkForm(either.of(node), field);
            case SettingForm.ListOf list ->
                list.items(node).forEach(item -> check(list.item(), new YamlNode.Field(field.key(), item)));
            case SettingForm.MapOf(StepSetting value) -> {
                requireKeys(setting, node);
                node.fields().forEach(entry -> check(value, entry));
            }
            case SettingForm.Group group -> {
                requireKeys(setting, node);
                problems.allow(
                        node,
                        group.keys().stream()
                                .filter(key -> group.part(key).presence.isOffered() || node.has(key))
                                .toList());
                checkParts(group, field);
            }
        }
    }

    /** Leaves other keys of the mapping alone. */
    void checkParts(SettingForm.Group group, YamlNode.Field field) {
        YamlNode node = field.value();
        if (!group.oneOf().isEmpty()) problems.check(() -> field.onlyKeyOf(group.oneOf()));
        for (StepSetting part : group.parts()) {
            List<StepSetting> required = group.requiredFor(part);
            if (!required.isEmpty() && required.stream().noneMatch(one -> node.has(one.key)))
                problems.add(node.mistake(
                        quote(part.key) + " is missing" + (required.size() == 1 ? "" : alternatives(required))));
            node.field(part.key).ifPresent(given -> {
                part.presence.replaced().forEach(other -> problems.check(() -> node.exclude(other, part.key)));
                for (String other : part.presence.needed())
                    if (!node.has(other))
                        problems.add(given.value()
                                .mistake(quote(part.key) + " needs " + shown(group.part(other)) + purpose(part)));
                check(part, given);
            });
        }
    }

    private static void requireKeys(StepSetting setting, YamlNode node) {
        if (!node.isMapping() && setting.example.isPresent())
            throw node.mistake("expected keys with values, as in " + setting.example.get() + purpose(setting));
    }

    private static String alternatives(List<StepSetting> settings) {
        return settings.stream().map(FormCheck::shown).collect(Collectors.joining(" or ", ". Give ", ""));
    }

    private static String shown(StepSetting setting) {
        return '"' + setting.key + setting.example.map(value -> ": " + value).orElse("") + '"';
    }

    private static String purpose(StepSetting setting) {
        return setting.description.isBlank() ? "" : ". " + setting.description.replaceFirst("\\.$", "");
    }
}
