package io.mobula.workflow.file;

import io.mobula.workflow.file.spi.FileExtension;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes the JSON schema of workflow files: the written one, with the kinds of step of a class path. */
final class FileSchema {
    private static final String RESOURCE = "workflow.schema.yaml";
    private static final JsonMapper JSON = JsonMapper.shared();

    private FileSchema() {}

    static JsonNode of(ClassLoader loader) {
        ObjectNode schema = JSON.valueToTree(written());
        for (FileExtension extension : StepKinds.EXTENSIONS) addProperty(schema, extension.setting());
        ObjectNode step = schema.withObject("/definitions/step");
        StepKinds.of(loader).byKey().forEach((key, kind) -> {
            ObjectNode choice = step.withArrayProperty("oneOf").addObject();
            choice.putArray("required").add(key);
            if (kind.mustProduce()) choice.withArrayProperty("required").add("produces");
            addProperty(step, kind.schema());
            addRules(choice, kind.besides());
            for (StepSetting beside : kind.besides().parts()) {
                addProperty(step, beside);
                require(
                        step.withObjectProperty("dependencies")
                                .withObjectProperty(beside.key)
                                .withArrayProperty("anyOf")
                                .addObject(),
                        key);
            }
        });
        return schema;
    }

    private static Object written() {
        try (InputStream in = Objects.requireNonNull(FileSchema.class.getResourceAsStream(RESOURCE))) {
            return Objects.requireNonNull(
                    YamlParser.parse(RESOURCE, in.readAllBytes()).data());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Kinds that share a key give it the same form, and each may describe it. */
    private static void addProperty(ObjectNode owner, StepSetting setting) {
        ObjectNode own = owner.withObjectProperty("properties").withObjectProperty(setting.key);
        String earlier = own.path("description").asString("");
        if (!earlier.contains(setting.description))
            own.put("description", (earlier + " " + setting.description).strip());
        setting.example.ifPresent(yaml -> own.putArray("examples").add(example(setting.key, yaml)));
        if (!setting.presence.isOffered()) own.put("deprecated", true);
        own.setAll(form(setting));
    }

    private static JsonNode example(String key, String yaml) {
        try {
            return JSON.valueToTree(
                    YamlParser.parse(key, yaml.getBytes(StandardCharsets.UTF_8)).data());
        } catch (Mistake wrong) {
            throw new IllegalArgumentException("The example of a setting is no YAML: " + wrong.getMessage(), wrong);
        }
    }

    private static ObjectNode form(StepSetting setting) {
        ObjectNode schema = JSON.createObjectNode();
        switch (setting.form) {
            case SettingForm.Value value -> describe(value, schema);
            case SettingForm.Choice(List<String> words) -> words.forEach(schema.putArray("enum")::add);
            case SettingForm.Either(StepSetting withKeys, StepSetting other) ->
                schema.putArray("anyOf").add(form(withKeys)).add(form(other));
            case SettingForm.ListOf(StepSetting item) ->
                schema.putArray("anyOf")
                        .add(form(item))
                        .addObject()
                        .put("type", "array")
                        .set("items", form(item));
            case SettingForm.MapOf(StepSetting value) ->
                schema.put("type", "object").set("additionalProperties", form(value));
            case SettingForm.Group group -> {
                schema.put("type", "object").put("additionalProperties", false);
                group.parts().forEach(part -> addProperty(schema, part));
                addRules(schema, group);
            }
        }
        return schema;
    }

    private static void describe(SettingForm.Value value, ObjectNode schema) {
        String word = YamlNode.word(value.type());
        switch (value.type()) {
            case TEXT, SECRET -> schema.put("$ref", "#/definitions/text");
            case TEXTS, CODE, SCALAR, SIZE -> schema.put("$ref", "#/definitions/" + word);
            case DURATION -> schema.put("$ref", "#/definitions/time");
            case INTEGER, NUMBER, BOOLEAN, OBJECT, LIST -> {
                String type = value.type() == StepSetting.Type.LIST ? "array" : word;
                if (value.isLiteral()) schema.put("type", type);
                else
                    schema.put("pattern", "^\\$\\{\\{")
                            .putArray("type")
                            .add(type)
                            .add("string");
            }
            case ANY, GROUP -> {}
        }
    }

    private static void addRules(ObjectNode schema, SettingForm.Group group) {
        for (String key : group.oneOf())
            require(schema.withArrayProperty("oneOf").addObject(), key);
        for (StepSetting part : group.parts()) {
            List<StepSetting> required = group.requiredFor(part);
            if (required.size() == 1) require(schema, part.key);
            else if (required.size() > 1) {
                ArrayNode any = schema.withArrayProperty("allOf").addObject().putArray("anyOf");
                required.forEach(one -> require(any.addObject(), one.key));
            }
            for (String other : part.presence.replaced())
                require(schema.withArrayProperty("allOf").addObject().putObject("not"), other, part.key);
            for (String other : part.presence.needed())
                schema.withObjectProperty("dependencies")
                        .withArrayProperty(part.key)
                        .add(other);
        }
    }

    private static void require(ObjectNode schema, String... keys) {
        for (String key : keys) schema.withArrayProperty("required").add(key);
    }
}
