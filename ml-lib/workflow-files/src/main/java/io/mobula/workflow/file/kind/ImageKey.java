package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.BOOLEAN;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;

import io.mobula.workflow.Command;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.YamlNode;
import java.util.List;

/** The key {@code image}. Its options stand below it, because a further key of steps could be that of a user's kind. */
final class ImageKey {
    static final StepSetting SETTING = StepSetting.group(
                    "image",
                    "The image of a container in which the program runs.",
                    StepSetting.of("name", TEXT, "Its name."),
                    StepSetting.of("entrypoint", BOOLEAN, "Gives the step's words to the image's entry point.")
                            .literal()
                            .optional(),
                    StepSetting.of(
                                    "workdir",
                                    TEXT,
                                    "The working folder: an absolute path, or image for the image's own.")
                            .optional(),
                    StepSetting.choice("pull", YamlNode.words(Command.Pull.class), "When the image is pulled.")
                            .optional(),
                    StepSetting.of("shared-memory", TEXT, "The size of /dev/shm.")
                            .literal()
                            .example("2GiB")
                            .optional(),
                    StepSetting.of("pod", TEXT, "On Kubernetes, the PodTemplate of the step's pod.")
                            .optional())
            .or(TEXT)
            .optional();

    private ImageKey() {}

    /** A command with the image and its options. Its one word counts only if it stands for the entry point. */
    static Command read(YamlNode node, ValueReader values) {
        YamlNode nameNode = node.isMapping() ? node.get("name") : node;
        String name = values.fixed(nameNode);
        Command plain = nameNode.checked(() -> Command.of("true").image(name));
        if (!node.isMapping()) return plain;
        boolean usesEntrypoint =
                values.problems().read(node, "entrypoint", YamlNode::flag).orElse(false);
        return values.problems()
                .change(
                        usesEntrypoint ? Command.ofImage(name) : plain,
                        node,
                        List.of("workdir", "pull", "shared-memory", "pod"),
                        (command, key) -> withOption(command, key, node.get(key), values));
    }

    private static Command withOption(Command command, String key, YamlNode value, ValueReader values) {
        return value.checked(() -> switch (key) {
            case "workdir" -> command.workdir(values.fixed(value));
            case "pull" -> command.pull(value.constant(Command.Pull.class));
            case "shared-memory" -> command.sharedMemory(value.size());
            default -> {
                String template = values.fixed(value);
                yield template.isEmpty() ? command : command.pod(template);
            }
        });
    }
}
