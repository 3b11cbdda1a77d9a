package io.mobula.run.asset;

import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StepReads;
import io.mobula.run.reads.ReadCheck;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells how each asset would be made now: by which registered steps, and with which input. It reads each record once.
 *
 * <p>Thread safety: one thread.
 */
public final class WantedFacts {
    private static final Optional<ScheduledInputs> SCHEDULES = ServiceLoader.load(
                    ScheduledInputs.class, ScheduledInputs.class.getClassLoader())
            .findFirst();

    private record Step(ProducerFacts facts, MadeWith.Wanted input) {
        List<String> differencesFrom(Producer producer) {
            return producer.madeWith().orElseThrow().differencesTo(facts, input);
        }
    }

    private record Compared(Producer producer, List<String> differences) {
        boolean isOf(Producer other) {
            return producer.workflow().equals(other.workflow())
                    && producer.step().equals(other.step())
                    && producer.madeWith().equals(other.madeWith());
        }
    }

    private final RecordJournal journal;
    private final Map<String, Compared> lastCompared = new HashMap<>();
    private final Map<String, RecipeStore.Recipes> stored = new HashMap<>();
    private final Map<String, Map<String, AssetRecipe>> byWorkflow = new HashMap<>();
    private final Map<String, MadeWith.Wanted> assumedInputs = new HashMap<>();
    private @Nullable Map<String, RecipeStore.Registered> byAsset;
    private @Nullable Map<String, List<String>> scheduled;

    public WantedFacts(RecordJournal journal) {
        this.journal = journal;
    }

    /** Takes these for the recipes of the workflow, whatever the journal says. */
    public void assumeRecipes(String workflow, RecipeStore.Recipes recipes) {
        lastCompared.clear();
        stored.put(workflow, recipes);
        byWorkflow.remove(workflow);
        recipes().values().removeIf(known -> known.workflow().equals(workflow));
        recipes.all().forEach(recipe -> recipes().put(recipe.asset(), new RecipeStore.Registered(workflow, recipe)));
    }

    public void assumeInput(String workflow, MadeWith.Wanted input) {
        lastCompared.clear();
        assumedInputs.put(workflow, input);
    }

    /** The input that a refresh has asked for, or else that of the workflow's schedules, or else none. */
    public MadeWith.Wanted input(String workflow) {
        if (assumedInputs.containsKey(workflow)) return assumedInputs.get(workflow);
        if (scheduled == null)
            scheduled = SCHEDULES.map(all -> all.byWorkflow(journal)).orElse(Map.of());
        return new MadeWith.Wanted(scheduled.getOrDefault(workflow, List.of(ScheduledInputs.NONE)), false);
    }

    /** The recipe with which a refresh makes the asset. */
    Optional<RecipeStore.Registered> recipe(String asset) {
        return Optional.ofNullable(recipes().get(asset));
    }

    /** The recipe of each asset, with the assumed ones. */
    public Map<String, RecipeStore.Registered> recipes() {
        if (byAsset == null) byAsset = new RecipeStore(journal).byAsset();
        return byAsset;
    }

    /** One phrase for each fact in which a new run would differ. None if the version or the registration lacks the facts. */
    List<String> differences(String asset, Producer producer) {
        var all = new ArrayList<>(differencesOfStep(asset, producer));
        for (StepReads.Read read : producer.reads().orElse(StepReads.NONE).reads())
            if (read.kind() == StepReads.Kind.OF_PROJECT && all.size() < 2 * Producer.MAX_CHANGES)
                ReadCheck.phrase(read, inProject(asset, producer, read).digest())
                        .ifPresent(all::add);
        all.addAll(producer.changedReads());
        return all;
    }

    /** Neighbouring partitions mostly have the same facts. */
    private List<String> differencesOfStep(String asset, Producer producer) {
        Compared known = lastCompared.get(asset);
        if (known != null && known.isOf(producer)) return known.differences;
        List<String> differences = nearest(asset, producer)
                .map(now -> now.differencesFrom(producer))
                .orElse(List.of());
        lastCompared.put(asset, new Compared(producer, differences));
        return differences;
    }

    /** Whether the fingerprint alone decides, and not the {@linkplain Producer#code hash of the whole code}. */
    boolean comparesReachedCode(String asset, Producer producer) {
        return nearest(asset, producer)
                .filter(now -> producer.madeWith().orElseThrow().comparesReachedCode(now.facts))
                .isPresent();
    }

    /** The producer with the facts that a new run would have. */
    Producer accepting(String asset, Producer producer, ReadCheck files) {
        Optional<MadeWith> facts = nearest(asset, producer)
                .map(now -> producer.madeWith().orElseThrow().accepting(now.facts, now.input))
                .or(producer::madeWith);
        return producer.with(facts)
                .withReads(producer.reads()
                        .map(old -> new StepReads(
                                old.reads().stream()
                                        .map(read -> inProject(asset, producer, files.observe(read)))
                                        .toList(),
                                old.unseen())));
    }

    /** The read with the digest that it has in the registered project, if it is of one. */
    private StepReads.Read inProject(String asset, Producer producer, StepReads.Read read) {
        if (read.kind() != StepReads.Kind.OF_PROJECT) return read;
        return registered(asset, producer)
                .flatMap(known -> stored(known.workflow()).project().find(read))
                .map(read::withDigest)
                .orElse(read);
    }

    /** The registered step that is most like the one which has made a version. */
    private Optional<Step> nearest(String asset, Producer producer) {
        if (producer.madeWith().isEmpty()) return Optional.empty();
        return registered(asset, producer).flatMap(known -> {
            List<ProducerFacts> all = known.recipe().producers();
            List<ProducerFacts> same = all.stream()
                    .filter(facts -> facts.step().equals(StepPaths.label(producer.step())))
                    .toList();
            return (same.isEmpty() ? all : same)
                    .stream()
                            .map(facts -> new Step(facts, inputOf(known, facts)))
                            .min(Comparator.comparingInt(
                                    step -> step.differencesFrom(producer).size()));
        });
    }

    private Optional<RecipeStore.Registered> registered(String asset, Producer producer) {
        return ofWorkflow(producer.workflow(), asset).or(() -> recipe(asset));
    }

    private RecipeStore.Recipes stored(String workflow) {
        return stored.computeIfAbsent(workflow, new RecipeStore(journal)::whole);
    }

    private MadeWith.Wanted inputOf(RecipeStore.Registered registered, ProducerFacts facts) {
        return facts.inputs().isEmpty() ? new MadeWith.Wanted(List.of(), false) : input(registered.workflow());
    }

    private Optional<RecipeStore.Registered> ofWorkflow(String workflow, String asset) {
        return Optional.ofNullable(byWorkflow
                        .computeIfAbsent(workflow, _ -> byName(stored(workflow).all()))
                        .get(asset))
                .map(recipe -> new RecipeStore.Registered(workflow, recipe));
    }

    private static Map<String, AssetRecipe> byName(List<AssetRecipe> recipes) {
        return recipes.stream().collect(Collectors.toMap(AssetRecipe::asset, recipe -> recipe, (_, last) -> last));
    }
}
