package io.mobula.workflow.file;

import io.mobula.run.exec.KeepsDecimals;
import io.mobula.run.log.Metadata;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.catalog.CatalogFile;
import io.mobula.workflow.file.body.CauseFields;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.body.InputField;
import io.mobula.workflow.file.body.IntervalFields;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.folder.SharedVariables;
import io.mobula.workflow.file.loaded.Attachment;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.Place;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import io.mobula.yaml.YamlText;
import io.mobula.yaml.ZoneNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a workflow file and the files that it names. */
final class WorkflowReader {
    private static final List<String> KEYS = Stream.of(
                    List.of("name", "inputs", "vars", "zone", "class-path", "defaults", "triggers", "notify", "steps"),
                    List.of("catalog", "description", "labels", "owners"),
                    StepKinds.EXTENSIONS.stream()
                            .map(extension -> extension.setting().key)
                            .toList(),
                    GroupReader.BLOCK_KEYS,
                    PolicyReader.KEYS)
            .flatMap(List::stream)
            .toList();

    /** The name of the block around all steps, if the file itself has policies or handlers. */
    private static final String MAIN = "main";

    private static final int MOST_NESTED_FILES = 10;

    /**
     * A file that another one runs as a step.
     *
     * @param names those at its top, which know of its caches and loops
     */
    record Inner(FileModel model, Workflow<Object, Object> workflow, VisibleNames names) {}

    private record InnerKey(Path path, FileZone outerZone) {}

    private final Problems problems;
    private final FileSet files;
    private final ProgramLoader classes;

    /** The files that are being read, from the outermost. */
    private final Set<Path> open = new LinkedHashSet<>();

    private final Map<InnerKey, Optional<Inner>> inners = new HashMap<>();
    private final Map<Path, VisibleNames> topNames = new HashMap<>();

    private Optional<YamlNode> catalog = Optional.empty();
    /** Those of the outermost file, which its inner workflows get too. */
    private SharedVariables shared = SharedVariables.NONE;

    WorkflowReader(FileSet files, ProgramLoader classes) {
        this.problems = new Problems(files.isOnDisk());
        this.files = files;
        this.classes = classes;
    }

    Problems problems() {
        return problems;
    }

    FileSet files() {
        return files;
    }

    ProgramLoader classes() {
        return classes;
    }

    /** Whether the outermost file has a catalog. Then steps wait for the producers of their inputs. */
    boolean hasCatalog() {
        return catalog.isPresent();
    }

    /**
     * Reads the catalog of the outermost file. A run stores the result, so deciders do not call this. Throws {@link
     * WorkflowFileException} with all mistakes.
     */
    Optional<CatalogFile.Contents> readCatalog(Path main, Optional<String> environment) {
        Path file = files.onDisk(main);
        if (catalog.isEmpty() && environment.isPresent() && !shared.hasEnvironments())
            problems.add(
                    new Mistake(
                            Place.startOf(file.toString()),
                            "an environment is given, but the file has no \"catalog\", and no mobula.yaml above it has \"environments\""));
        Optional<CatalogFile.Contents> read = catalog.flatMap(node ->
                        problems.attempt(() -> node.checked(() -> node.isSingle()
                                ? CatalogFile.read(file.resolveSibling(node.text()), environment, problems::add)
                                : Optional.of(
                                        new CatalogFile(file.toAbsolutePath().resolveSibling(""), problems::add)
                                                .read(node, environment)))))
                .flatMap(found -> found);
        throwMistakes();
        return read;
    }

    /** Throws {@link WorkflowFileException} with all mistakes. */
    FileModel readMain(Path path, Optional<String> environment) {
        Optional<FileModel> model = problems.attempt(() -> {
            shared = files.isOnDisk()
                    ? SharedVariables.above(files.onDisk(path), environment)
                    : SharedVariables.stored(files.variables());
            try {
                return read(path, files.read(path, YamlText.MOST_MIB), Optional.empty());
            } catch (IOException unreadable) {
                throw new Mistake(
                        Place.startOf(files.onDisk(path).toString()),
                        "the file cannot be read: " + unreadable.getMessage());
            }
        });
        throwMistakes();
        return model.orElseThrow();
    }

    private void throwMistakes() {
        if (problems.count() > 0) throw WorkflowFileException.of(problems);
    }

    /** Empty if the file has mistakes. A file that several steps name is read and wired once. */
    Optional<Inner> inner(YamlNode named, Path path, byte[] bytes, FileZone outerZone) {
        if (open.contains(path))
            throw named.mistake("a workflow cannot contain itself: "
                    + String.join(" -> ", open.stream().map(Path::toString).toList()) + " -> " + path);
        if (open.size() > MOST_NESTED_FILES)
            throw named.mistake("workflows are nested more than " + MOST_NESTED_FILES + " deep");
        var key = new InnerKey(path, outerZone);
        if (!inners.containsKey(key)) {
            int before = problems.count();
            Optional<FileModel> model = problems.attempt(() -> read(path, bytes, Optional.of(outerZone)));
            inners.put(
                    key,
                    model.filter(_ -> problems.count() == before)
                            .map(good -> new Inner(
                                    good,
                                    Workflow.define(good.name(), Object.class, (Workflow.Definition<Object, Object>
                                                    & KeepsDecimals)
                                            good::wire),
                                    Objects.requireNonNull(topNames.get(path)))));
        }
        return inners.get(key);
    }

    private FileModel read(Path path, byte[] bytes, Optional<FileZone> outerZone) {
        open.add(path);
        try {
            YamlNode root = YamlParser.parse(files.onDisk(path).toString(), bytes, problems::add);
            if (!root.isMapping()) throw root.mistake("a workflow file needs the keys \"name\" and \"steps\"");
            problems.allow(root, KEYS);
            if (outerZone.isEmpty()) catalog = root.find("catalog");
            else if (root.has("catalog"))
                problems.add(root.get("catalog")
                        .mistake("an inner workflow uses the catalog of the outermost file. Move the key there"));
            return read(path, root, outerZone);
        } finally {
            open.remove(path);
        }
    }

    private FileModel read(Path path, YamlNode root, Optional<FileZone> outerZone) {
        String name = problems.attempt(() -> name(root.get("name"))).orElse("unnamed");
        Path folder = Objects.requireNonNull(files.onDisk(path).toAbsolutePath().getParent());
        root.find("class-path").ifPresent(node -> problems.check(() -> classes.addClassPath(node, folder)));
        FileZone zone = problems.read(root, "zone", node -> new FileZone(ZoneNames.parse(node.text()), true))
                .or(() -> outerZone)
                .orElseGet(() -> TriggerReader.commonZone(root));
        VisibleNames names = VisibleNames.root(zone, StepOrder.namesInside(root));
        topNames.put(path, names);
        names.declare("run.id", Shape.TEXT);
        names.declare("run.scheduled", Shape.TIME);
        names.declare("run.interval", IntervalFields.SHAPE);
        names.declare("cause", CauseFields.SHAPE);
        Map<String, InputField> inputs = inputs(root, names);
        variables(root, names);
        var values = new ValueReader(problems, names, false);
        var input = new InputCheck(List.copyOf(inputs.values()));
        var attachments = new ArrayList<Attachment>(new TriggerReader(values, name, input).read(root));
        attachments.addAll(new NotifyReader(values, name).read(root));
        var policies = new PolicyReader(values, classes);
        Map<String, PolicyReader.Change> defaults = problems.read(root, "defaults", node -> {
                    problems.allow(node, PolicyReader.KEYS);
                    return policies.read(node);
                })
                .orElse(Map.of());
        var context = new FileContext(this, path, root, inputs, defaults);
        var groups = new GroupReader(context);
        var whole = new StepOptions(MAIN, StepOptions.Start.AT_ONCE, policies.read(root), AssetOptions.NONE);
        boolean isBlock = !whole.policies().isEmpty()
                || Stream.of("on-failure", "finally", "after-failure").anyMatch(root::has);
        Step steps = isBlock ? groups.block(root, whole, names) : groups.body(root, names.inner());
        context.sections().forEach(section -> section.finish(problems));
        if (files.isOnDisk()) shared.store(names.used(), files.variables());
        if (names.used().contains("run.scheduled") || names.used().contains("run.interval"))
            new TriggerReader(values, name, input).warnOfOtherZones(root);
        return new FileModel(
                name, zone, input, inFileOrder(root, inputs), steps, names.used(), attachments, metadata(root));
    }

    private Metadata metadata(YamlNode root) {
        return problems.change(
                Metadata.NONE, root, List.of("description", "labels", "owners"), (before, key) -> switch (key) {
                    case "description" ->
                        root.get(key).text().isBlank()
                                ? before
                                : before.withDescription(root.get(key).text());
                    case "labels" -> withLabels(before, root.get(key));
                    default ->
                        before.withOwners(root.get(key).items().stream()
                                .map(YamlNode::text)
                                .toList());
                });
    }

    private Metadata withLabels(Metadata metadata, YamlNode labels) {
        List<String> keys =
                labels.fields().stream().map(label -> label.key().text()).toList();
        return problems.change(
                metadata,
                labels,
                keys,
                (before, key) -> before.withLabel(key, labels.get(key).text()));
    }

    private static String name(YamlNode node) {
        return node.checked(() -> Workflow.define(node.text(), Void.class, (_, nothing) -> nothing)
                .name());
    }

    /** Leaves out the inputs whose declarations have mistakes. */
    private static InputCheck inFileOrder(YamlNode root, Map<String, InputField> inputs) {
        if (inputs.isEmpty()) return new InputCheck(List.of());
        return new InputCheck(root.get("inputs").fields().stream()
                .flatMap(field ->
                        Stream.ofNullable(inputs.get("input." + field.key().text())))
                .toList());
    }

    private Map<String, InputField> inputs(YamlNode root, VisibleNames names) {
        var inputs = new TreeMap<String, InputField>();
        problems.eachField(root, "inputs", field -> {
            String source = "input." + field.key().text();
            names.declare(source, Shape.ANY); // stays if the declaration is wrong
            InputField input = new InputReader(problems).read(ValueReader.name(field.key()), field.value());
            names.declare(source, InputReader.shape(input));
            inputs.put(source, input);
        });
        return inputs;
    }

    /** A variable stands for its expression. It can use only the shared variables, so expressions cannot multiply. */
    private void variables(YamlNode root, VisibleNames names) {
        var values = new ValueReader(problems, names.withPartition(), false);
        shared.values().forEach((name, value) -> names.define("vars." + name, values.variable(name, value)));
        var variables = new HashMap<String, Checked>();
        problems.eachField(root, "vars", field -> {
            String name = ValueReader.name(field.key());
            YamlNode other = shared.values().get(name);
            if (other != null)
                throw field.key()
                        .mistake(other.place().file() + " has this variable too. Rename or delete one of the two");
            variables.put("vars." + name, values.variable(name, field.value()));
        });
        variables.forEach(names::define);
    }
}
