package io.mobula.migration.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.StoredForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The components that earlier releases have stored in snapshots of the controller, in routing tables and in blueprints. */
public final class ServeForms {
    /** The types that are not below {@link Components#PACKAGE}, by their simple names. */
    private static final Map<String, String> TYPES = Stream.of(
                    int.class,
                    long.class,
                    boolean.class,
                    String.class,
                    Class.class,
                    List.class,
                    Map.class,
                    Optional.class,
                    Duration.class,
                    Resources.class,
                    ActorHandle.class)
            .collect(Collectors.toMap(Class::getSimpleName, Class::getName));

    private final List<StoredForm> forms = new ArrayList<>();

    private final ClassLoader loader;

    private ServeForms(ClassLoader loader) {
        this.loader = loader;
        addController();
        addFacts();
        addBlueprints();
    }

    public static List<StoredForm> of(Class<?> record) {
        return new ServeForms(record.getClassLoader())
                .forms.stream()
                        .filter(form -> form.className().equals(record.getName()))
                        .toList();
    }

    private void addController() {
        add(
                "ControllerSnapshot",
                stored -> stored.orElse("listeners", List.of())
                        .orElse("decisions", Map.of())
                        .with("lastOrdinals", Map.of()),
                "deployments:List nextReplica:long nextVersion:long table:long versions:List replicas:List",
                "listeners:List",
                "decisions:Map");
        UnaryOperator<Components> version = stored -> stored.orElse("ordinal", 1L)
                .with("files", Map.of())
                .with(
                        "identity",
                        StarterNames.identity(
                                stored,
                                ((ActorHandle<?>) stored.get("starter", Object.class))
                                        .name()
                                        .orElse("")));
        add("ControllerSnapshot$Version", version, "number:long facts:Facts starter:ActorHandle");
        add("ControllerSnapshot$Version", version, "number:long facts:Facts ordinal:long starter:ActorHandle");
        add(
                "core.DeploymentState",
                stored -> stored.with("watched", false),
                "name:String wanted:core.DeploymentState$Plan served:Optional deadlineNanos:long removing:boolean backoff:core.Backoff replicas:List");
        add("core.DeploymentState$Plan", stored -> stored, "version:long replicas:int");
        add("Table$Entry", stored -> stored, "facts:Facts ready:List");
        add("Table$Ready", stored -> stored, "id:String handle:ActorHandle");
    }

    private void addFacts() {
        add(
                "Facts",
                stored -> RouteTexts.withFields(stored)
                        .orElse("rules", stored.empty().make("Facts$Rules")),
                "name:String type:String limits:Facts$Limits routes:List model:Optional",
                "tokenHash:Optional",
                "rules:Facts$Rules");
        add(
                "Facts$Limits",
                stored -> stored.with("batchPaced", false),
                "replicas:int maxOngoing:int maxQueued:int retries:int batchMax:int batchWait:Duration timeout:Duration deployTimeout:Duration");
        // Not every entry is a route, so the reader of the facts gets their components.
        addReader(
                "Facts$Path",
                stored -> stored.orElse("streamed", false),
                "path:String batched:boolean",
                "streamed:boolean");
    }

    private void addBlueprints() {
        add(
                "Blueprints",
                stored -> stored.orElse(
                                "files",
                                stored.empty()
                                        .with("id", "")
                                        .with("entries", List.of())
                                        .make("SentFiles"))
                        .orElse("environment", Map.of()),
                "deployment:String factory:Blueprint routes:List each:Resources maxOngoing:int",
                "files:SentFiles environment:Map",
                "drainTimeout:Optional",
                "model:Optional objectsOfKeys:Optional targetMetric:Optional asyncTimeout:Optional");
        add("Starter$Room", stored -> stored.with("variables", Map.of()), "each:Resources maxOngoing:int");
        for (String style : List.of("Single", "Batched", "Streamed"))
            add("RouteSpec$" + style, RouteTexts::withKey, "path:String input:Class body:Blueprint");
        for (String style : List.of("Inference", "BatchedInference"))
            add(
                    "RouteSpec$" + style,
                    stored -> stored,
                    "path:String model:String signature:infer.ModelSignature body:Blueprint");
    }

    private void add(String record, UnaryOperator<Components> complete, String... groups) {
        addReader(record, stored -> complete.apply(stored).make(record), groups);
    }

    /** @param groups the components of the first form, and then those that each later form has added */
    private void addReader(String record, Function<Components, Object> reader, String... groups) {
        var components = new ArrayList<StoredForm.Component>();
        for (String group : groups) {
            for (String component : group.split(" ", -1)) {
                String[] words = component.split(":", 2);
                components.add(new StoredForm.Component(
                        words[0], TYPES.getOrDefault(words[1], Components.PACKAGE + words[1])));
            }
            forms.add(new StoredForm(
                    Components.PACKAGE + record,
                    List.copyOf(components),
                    stored -> reader.apply(new Components(loader, stored))));
        }
    }
}
