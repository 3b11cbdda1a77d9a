package io.mobula.run.refresh;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.MadeWith;
import io.mobula.run.asset.ProducerFacts;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.asset.Staleness;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The jobs that would make some assets fresh. It changes nothing.
 *
 * <p>Cost: linear in the partitions that are asked for, those that they are made from, and the links between them.
 */
public final class RefreshPlan {
    /** Says which of the request's assets count as stale. */
    public enum Mode {
        /** Also those that were made with another input than that of the request. */
        ASKED,
        /** All of them. */
        FORCED,
        /** Only those that their status calls stale. So two triggers with other inputs do not undo each other's work. */
        WATCHING
    }

    private final RefreshRequest request;
    private final AssetReader reader;
    private final Map<String, RecipeStore.Registered> recipes;
    private final Map<String, List<String>> inputs = new HashMap<>();
    private final Map<String, RefreshJob> jobs = new LinkedHashMap<>();
    private final Map<String, String> obstacles = new HashMap<>();

    /** A plan from the records alone. */
    public RefreshPlan(RecordJournal journal, RefreshRequest request, long nowMillis) {
        this(new AssetReader(journal, nowMillis), request, Mode.ASKED);
    }

    /** Throws {@link IllegalArgumentException} if the request cannot be carried out. */
    public RefreshPlan(AssetReader reader, RefreshRequest request, Mode mode) {
        this.request = request;
        this.reader = reader;
        this.recipes = reader.wanted().recipes();
        recipes.forEach((asset, known) -> reader.assume(asset, known.recipe().partitions()));
        for (String asset : request.assets())
            if (!recipes.containsKey(asset))
                throw new IllegalArgumentException("No registered graph produces asset '" + PrintableText.of(asset)
                        + "'. Register its workflow with Workflows.register, or with `mobula apply FILE`");
        if (mode != Mode.WATCHING) askForInput(reader);
        List<String> wanted = request.addresses(reader);
        if (mode == Mode.FORCED) wanted.forEach(reader::force);
        Map<String, List<Staleness.Reason>> reasons = Staleness.of(reach(wanted, _ -> true), reader);
        Set<String> toMake = reach(
                wanted,
                address ->
                        !reasons.containsKey(address) || !reasons.get(address).isEmpty());
        toMake.forEach(address -> addJob(address, toMake));
        keepNeededInOrder();
    }

    private void askForInput(AssetReader assets) {
        for (String asset : request.assets())
            request.inputJson()
                    .ifPresent(json -> assets.wanted()
                            .assumeInput(recipe(asset).workflow(), new MadeWith.Wanted(List.of(json), true)));
    }

    /** The records as they are now, judged by the input of the request. */
    AssetReader newReader(RecordJournal journal, long nowMillis) {
        var later = new AssetReader(journal, nowMillis);
        askForInput(later);
        return later;
    }

    /** The addresses that pass the test and can be made: the first ones, their inputs, and so on. */
    private Set<String> reach(List<String> first, Predicate<String> test) {
        var found = new LinkedHashSet<String>();
        var open = new ArrayDeque<String>();
        for (String address : first) if (test.test(address) && found.add(address)) open.add(address);
        while (!open.isEmpty())
            for (String input : inputsOf(open.remove()))
                if (!found.contains(input) && test.test(input) && canMake(input) && found.add(input)) open.add(input);
        return found;
    }

    private boolean canMake(String address) {
        return recipes.containsKey(AssetAddress.asset(address))
                && (AssetAddress.key(address).isEmpty()
                        || partition(address)
                                .filter(own -> own.hasEnded(reader.nowMillis()))
                                .isPresent());
    }

    private Optional<StoredPartition> partition(String address) {
        return AssetAddress.key(address).flatMap(key -> reader.find(AssetAddress.asset(address), key));
    }

    private RecipeStore.Registered recipe(String address) {
        return Objects.requireNonNull(recipes.get(AssetAddress.asset(address)));
    }

    private List<String> inputsOf(String address) {
        return inputs.computeIfAbsent(address, _ -> {
            Optional<StoredPartition> own = partition(address);
            var all = new ArrayList<String>();
            recipe(address).recipe().inputs().forEach((input, mapping) -> {
                if (!Staleness.isUpdate(AssetAddress.asset(address), input, mapping))
                    all.addAll(reader.mapped(input, mapping, own));
            });
            return all;
        });
    }

    private RefreshJob job(String address) {
        RecipeStore.Registered known = recipe(address);
        var job = new RefreshJob(
                known.workflow(), known.recipe().step(), partition(address), new TreeSet<>(), new LinkedHashSet<>());
        return jobs.computeIfAbsent(job.id(), _ -> job);
    }

    private void addJob(String address, Set<String> toMake) {
        RefreshJob job = job(address);
        job.assets().add(AssetAddress.asset(address));
        for (String input : inputsOf(address))
            if (toMake.contains(input)) job.after().add(job(input).id());
            else obstacle(input).ifPresent(why -> obstacles.putIfAbsent(job.id(), why));
        job.after().remove(job.id());
    }

    /** The reason why a step cannot read an input that the refresh does not make. */
    private Optional<String> obstacle(String input) {
        String name = AssetAddress.describe(input);
        if (reader.current(input).isEmpty())
            return AssetAddress.key(input).map(_ -> "its input " + name + " is missing, and cannot be made now");
        return reader.current(input)
                .flatMap(made -> made.blockingCheck())
                .map(check -> "its input " + name + " has failed " + check.describe());
    }

    /** Drops the jobs that would change nothing, because only an input from outside is too old. */
    private void keepNeededInOrder() {
        var all = new JobQueue(jobs.values(), Map.of());
        var needed = new LinkedHashMap<String, RefreshJob>();
        while (!all.ready().isEmpty()) {
            RefreshJob job = all.ready().iterator().next();
            all.end(job.id(), true);
            job.after().retainAll(needed.keySet());
            if (!job.after().isEmpty() || job.isDue(reader) || obstacles.containsKey(job.id()))
                needed.put(job.id(), job);
        }
        if (all.remaining() > 0)
            throw new IllegalArgumentException(
                    "Asset " + all.firstRemaining()
                            + " cannot be refreshed: it or one of its inputs is made from itself. Remove one input of that cycle");
        jobs.clear();
        jobs.putAll(needed);
    }

    /** Each comes after those that make its inputs. */
    public Collection<RefreshJob> jobs() {
        return jobs.values();
    }

    /** For each job that cannot run, the reason. It includes the jobs that come after such a job, or after a failed one. */
    public Map<String, String> obstacles(Set<String> failed) {
        var queue = queue();
        var found = new HashMap<String, String>();
        for (RefreshJob job : jobs.values()) {
            Optional<String> why = failed.contains(job.id()) ? Optional.of("it has failed") : queue.obstacle(job);
            why.ifPresent(text -> found.put(job.id(), text));
            queue.end(job.id(), why.isEmpty());
        }
        return found;
    }

    JobQueue queue() {
        return new JobQueue(jobs.values(), obstacles);
    }

    /** The assets as the plan has seen them. */
    public AssetReader reader() {
        return reader;
    }

    /** The input of the runs of this workflow. */
    String inputJson(String workflow) {
        return request.inputJson()
                .filter(_ -> isGiven(workflow))
                .orElseGet(() -> reader.wanted().input(workflow).jsons().getFirst());
    }

    /** Throws {@link IllegalArgumentException} if the schedules of a workflow would make an asset differently. */
    void checkOneInput() {
        for (RefreshJob job : jobs.values()) {
            if (isGiven(job.workflow())) continue;
            for (String asset : job.assets())
                for (ProducerFacts step : recipe(asset).recipe().producers())
                    if (!step.inputs().isEmpty()
                            && reader.wanted().input(job.workflow()).jsons().stream()
                                            .map(step::inputsOf)
                                            .distinct()
                                            .count()
                                    > 1)
                        throw new IllegalArgumentException(
                                "The triggers of workflow %s give it different inputs, which reach asset %s. Choose one with `mobula assets refresh %2$s --input JSON`"
                                        .formatted(job.workflow(), asset));
        }
    }

    private boolean isGiven(String workflow) {
        return request.inputJson().isPresent()
                && request.assets().stream()
                        .anyMatch(asset -> recipe(asset).workflow().equals(workflow));
    }
}
