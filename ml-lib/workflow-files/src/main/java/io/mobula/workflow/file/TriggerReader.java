package io.mobula.workflow.file;

import io.mobula.trigger.Missed;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.Trigger;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.loaded.AttachedTrigger;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.loaded.Reference;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.ZoneNames;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the section {@code triggers}. */
record TriggerReader(ValueReader values, String workflow, InputCheck input) {
    private static final List<String> KINDS =
            List.of("cron", "every", "once", "webhook", "files", "after", "stale", "changed", "deadline");
    private static final List<String> OPTIONS = List.of(
            "overlap",
            "start-paused",
            "missed",
            "unless",
            "matching",
            "poll-every",
            "region",
            "endpoint",
            "credentials");
    private static final List<String> KEYS = Stream.of(
                    KINDS, OPTIONS, List.of("zone", "ends", "within", "input", "when"))
            .flatMap(List::stream)
            .toList();

    List<AttachedTrigger> read(YamlNode root) {
        var all = new ArrayList<AttachedTrigger>();
        values.problems().eachField(root, "triggers", field -> {
            AttachedTrigger trigger = read(field, root.get("triggers"));
            if (field.value().find("when").map(values::fixedFlag).orElse(true)) all.add(trigger);
            else
                values.problems().references().removeIf(other -> other.trigger().equals(Optional.of(trigger.name())));
        });
        return all;
    }

    /** The zone of a file that names none: that of its cron triggers, if all have the same. */
    static FileZone commonZone(YamlNode root) {
        var ignored = new Problems(false); // the reading of the triggers reports their mistakes
        List<ZoneId> zones = cronTriggers(root).stream()
                .map(node -> ignored.read(node, "zone", zone -> ZoneNames.parse(zone.text()))
                        .orElse(ZoneOffset.UTC))
                .distinct()
                .toList();
        return zones.size() == 1 ? new FileZone(zones.getFirst(), false) : FileZone.NONE;
    }

    /** For a file that reads {@code run.scheduled}, which is in the file's zone if it names one. */
    void warnOfOtherZones(YamlNode root) {
        FileZone zone = values.names().zone();
        if (!zone.isNamed() || !root.has("zone")) return;
        for (YamlNode trigger : cronTriggers(root))
            trigger.find("zone")
                    .filter(own ->
                            own.isSingle() && !own.text().equals(zone.id().getId()))
                    .ifPresent(own -> values.problems()
                            .warn(own.mistake("run.scheduled is in the file's zone, "
                                    + zone.id() + ", where it may be another day than in " + Mistake.quote(own.text())
                                    + ". To use each trigger's zone, delete the file's \"zone\"")));
    }

    private static List<YamlNode> cronTriggers(YamlNode root) {
        return root.find("triggers").filter(YamlNode::isMapping).stream()
                .flatMap(section -> section.fields().stream())
                .map(YamlNode.Field::value)
                .filter(node -> node.isMapping() && node.has("cron"))
                .toList();
    }

    /** Stored triggers have this form of UTC, and one whose zone differs would lose its progress. */
    private ZoneId defaultZone() {
        FileZone zone = values.names().zone();
        return zone.isNamed() ? zone.id() : ZoneId.of("UTC");
    }

    private AttachedTrigger read(YamlNode.Field field, YamlNode section) {
        YamlNode node = field.value();
        values.problems().allow(node, KEYS);
        String kind = field.onlyKeyOf(KINDS);
        if (node.has("zone") && !kind.equals("cron")) throw node.get("zone").mistake("\"zone\" belongs to \"cron\"");
        if (node.has("ends") && !kind.equals("after")) throw node.get("ends").mistake("\"ends\" belongs to \"after\"");
        if (node.has("within") && !kind.equals("deadline"))
            throw node.get("within").mistake("\"within\" belongs to \"deadline\"");
        Optional<String> json = input(field, kind.equals("webhook"));
        String name = Attachment.storedName(workflow, ValueReader.name(field.key()));
        Trigger trigger = node.get(kind).checked(() -> create(name, kind, node, section));
        Trigger changed = values.problems()
                .change(trigger, node, OPTIONS, (before, option) -> change(before, option, node.get(option), section));
        return new AttachedTrigger(changed, workflow, json);
    }

    private Trigger create(String name, String kind, YamlNode node, YamlNode section) {
        YamlNode main = node.get(kind);
        return switch (kind) {
            case "cron" ->
                Trigger.cron(
                        name,
                        values.fixed(main),
                        values.problems()
                                .read(node, "zone", zone -> ZoneNames.parse(zone.text()))
                                .orElse(defaultZone()));
            case "every" -> {
                ZoneId zone = values.names().zone().id();
                if (main.duration().equals(Duration.ofDays(1))
                        && !zone.normalized().equals(ZoneOffset.UTC))
                    values.problems()
                            .warn(main.mistake("this fires at midnight in UTC. For midnight in " + zone
                                    + ", write cron: \"@daily\""));
                yield Trigger.every(name, main.duration());
            }
            case "once" ->
                Trigger.once(
                        name, values.names().zone().time(values.fixed(main)).toInstant());
            case "webhook" -> Trigger.webhook(name, values.fixed(main));
            case "files" -> Trigger.files(name, values.fixed(main));
            case "deadline" ->
                Trigger.deadline(
                        name,
                        otherTrigger(name, main, section),
                        node.get("within").duration());
            case "stale" -> Trigger.stale(name, values.fixed(main));
            case "changed" ->
                Trigger.changed(name, main.items().stream().map(values::fixed).toArray(String[]::new));
            default -> {
                if (values.fixed(main).equals(workflow))
                    throw main.mistake("each run would start the next one, without end. Use a schedule");
                var ends = new ArrayList<RunStatus.State>();
                values.problems().eachItem(node, "ends", end -> ends.add(end.constant(RunStatus.State.class)));
                yield Trigger.after(name, otherWorkflow(name, main), ends.toArray(RunStatus.State[]::new));
            }
        };
    }

    private Trigger change(Trigger trigger, String option, YamlNode value, YamlNode section) {
        return switch (option) {
            case "overlap" -> trigger.overlap(value.constant(Overlap.class));
            case "start-paused" -> values.fixedFlag(value) ? trigger.startPaused() : trigger;
            case "missed" -> trigger.missed(value.constant(Missed.class));
            case "unless" -> unless(trigger, value, section);
            case "matching" -> trigger.matching(values.fixed(value));
            case "poll-every" -> trigger.pollEvery(value.duration());
            case "region" -> trigger.region(values.fixed(value));
            case "endpoint" -> trigger.endpoint(URI.create(values.fixed(value)));
            default -> {
                value.allow(List.of("key-id", "key"));
                yield trigger.credentials(values.fixed(value.get("key-id")), values.fixed(value.get("key")));
            }
        };
    }

    private Trigger unless(Trigger trigger, YamlNode node, YamlNode section) {
        node.allow(List.of("fired", "succeeded", "within"));
        node.exclude("fired", "succeeded");
        Duration within = node.get("within").duration();
        if (node.has("succeeded"))
            return trigger.unlessSucceeded(otherWorkflow(trigger.name(), node.get("succeeded")), within);
        return trigger.unlessFired(otherTrigger(trigger.name(), node.get("fired"), section), within);
    }

    /** A trigger of the same file needs only its short name. */
    private String otherTrigger(String watcher, YamlNode name, YamlNode section) {
        String other = values.fixed(name);
        if (section.has(other)) return Attachment.storedName(workflow, other);
        values.problems()
                .references()
                .add(new Reference(Reference.Kind.TRIGGER, other, name.place(), Optional.of(watcher)));
        return other;
    }

    private String otherWorkflow(String watcher, YamlNode name) {
        String other = values.fixed(name);
        values.problems()
                .references()
                .add(new Reference(Reference.Kind.WATCHED_WORKFLOW, other, name.place(), Optional.of(watcher)));
        return other;
    }

    /** A webhook without an input passes its body. Any other trigger must give all required inputs. */
    private Optional<String> input(YamlNode.Field trigger, boolean isWebhook) {
        Optional<YamlNode> node = trigger.value().find("input");
        if (node.isEmpty() && isWebhook) return Optional.empty();
        int before = values.problems().count();
        var given = new InputArguments(values, input.fields())
                .read(node, trigger.key())
                .expression();
        if (values.problems().count() > before || input.fields().isEmpty()) return Optional.empty();
        if (!ValueReader.isConstant(given))
            throw node.orElseThrow()
                    .mistake("the input of a trigger must be constant. Steps can read run.scheduled and cause");
        Object value = given.evaluate(Sources.NONE);
        return Optional.of(value == null ? "{}" : Data.json(value));
    }
}
