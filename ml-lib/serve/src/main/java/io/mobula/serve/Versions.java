package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.run.reads.ReadTracker;
import io.mobula.serve.ServeException.Code;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.FleetState;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.monitor.DeploymentDetails;
import io.mobula.serve.monitor.Histories;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The versions of all deployments that have replicas or may get some, by their numbers. Runs in the controller's loop. */
final class Versions {
    /**
     * One deployed version, with the actor that starts its replicas.
     *
     * @param ordinal the version number that users see; each deployment counts from 1
     * @param serve the id of the {@link Serving} that deployed this version; empty after a restart of the controller
     */
    record Version(Facts facts, VersionIdentity identity, long ordinal, ActorHandle<Starter> starter, String serve) {}

    private final Map<Long, Version> byNumber = new LinkedHashMap<>();
    private long next = 1;

    /** The digests of the files that the factory of each version has read. */
    private final Map<Long, Map<String, String>> files = new LinkedHashMap<>();

    /** The ordinal of each deployment's newest version, which a rollback or a failure may have retired. */
    private final Map<String, Long> lastOrdinals = new LinkedHashMap<>();

    /** Adds a version, and returns its number. */
    long add(Facts facts, VersionIdentity identity, ActorHandle<Starter> starter, String serve) {
        byNumber.put(
                next, new Version(facts, identity, lastOrdinals.merge(facts.name(), 1L, Long::sum), starter, serve));
        return next++;
    }

    /** Lets the next deployment of this name count from 1 again. */
    void forget(String deployment) {
        lastOrdinals.remove(deployment);
    }

    Map<String, Long> lastOrdinals() {
        return new LinkedHashMap<>(lastOrdinals);
    }

    /** The number of the version that has this starter. */
    Optional<Long> numberOf(ActorHandle<Starter> starter) {
        return byNumber.entrySet().stream()
                .filter(known -> known.getValue().starter().id().equals(starter.id()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    Optional<Version> find(long number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    Optional<Facts> facts(long number) {
        return find(number).map(Version::facts);
    }

    /** The number that users see; 0 for an unknown version. */
    long ordinal(long number) {
        return find(number).map(Version::ordinal).orElse(0L);
    }

    /** Remembers the files of a new replica, unless one of them does not fit its version. Returns that file. */
    Optional<String> addFiles(long number, Map<String, String> read) {
        Optional<String> changed = FactoryFiles.firstChange(filesOf(number), read);
        var all = new TreeMap<>(filesOf(number));
        all.putAll(read);
        if (changed.isEmpty() && byNumber.containsKey(number) && all.size() <= ReadTracker.MAX_READS)
            files.put(number, all);
        return changed;
    }

    private Map<String, String> filesOf(long number) {
        return files.getOrDefault(number, Map.of());
    }

    /** Whether two versions come from equal deploys, and their factories have read the same. */
    boolean areEqual(long one, long other) {
        return identity(one)
                        .flatMap(first -> identity(other).filter(first::repeats))
                        .isPresent()
                && FactoryFiles.firstChange(filesOf(one), filesOf(other)).isEmpty();
    }

    private Optional<VersionIdentity> identity(long number) {
        return find(number).map(Version::identity);
    }

    /** Adds a version to the history of its deployment, if it has a label. */
    void addTo(Histories histories, long number) {
        Facts facts = facts(number).orElseThrow();
        identity(number)
                .flatMap(VersionIdentity::label)
                .ifPresent(label -> histories
                        .of(facts.name())
                        .deployed(
                                new DeploymentDetails.Version(
                                        ordinal(number),
                                        facts.type(),
                                        facts.limits().replicas(),
                                        label.deployedMillis(),
                                        ""),
                                label));
    }

    /** Forgets a version and ends its starter. */
    void retire(long number) {
        Version retired = byNumber.remove(number);
        files.remove(number);
        if (retired != null) retired.starter().kill();
    }

    /** Throws {@link ServeException} if the new version does not fit the existing deployments. */
    void refuseConflicts(FleetState fleet, Facts facts, String serve) {
        for (DeploymentState other : fleet.deployments().values()) {
            Version there = byNumber.get(other.wanted().version());
            if (there == null || other.removing()) continue;
            if (other.name().equals(facts.name())) {
                refuseOtherObjects(facts, there.facts());
                if (facts.rules().split().isPresent())
                    servedFacts(other).ifPresent(served -> refuseMissingRoutes(facts, served));
                if (there.facts().type().equals(facts.type()) || there.serve().equals(serve)) continue;
                throw new ServeException(
                        Code.DEPLOYMENT_NAME_TAKEN,
                        "Deployment " + facts.name() + " cannot be deployed with class " + facts.type()
                                + ": a deployment of class " + there.facts().type()
                                + " has this name. Remove it first, or choose another name.",
                        null);
            }
            refuseSameModelName(facts, there.facts());
            for (Facts.Path route : facts.routes()) {
                if (!there.facts().claims(route.key())) continue;
                throw new ServeException(
                        Code.ROUTE_TAKEN,
                        "Deployment " + facts.name() + " cannot be deployed: its route "
                                + route.key().path()
                                + " belongs to deployment " + other.name()
                                + ". Choose another path, or remove that deployment.",
                        null);
            }
        }
    }

    private static void refuseSameModelName(Facts next, Facts other) {
        for (String name : next.modelNames())
            if (other.modelNames().contains(name))
                throw new ServeException(
                        Code.ROUTE_TAKEN,
                        "Deployment " + next.name() + " cannot be deployed: the model name " + name
                                + " belongs to deployment " + other.name()
                                + ". Choose another name, or remove that deployment.",
                        null);
    }

    /** During an update, routers treat the replicas of both versions alike. */
    private static void refuseOtherObjects(Facts next, Facts before) {
        if (next.keyRule().objectPerKey() == before.keyRule().objectPerKey()) return;
        throw new ServeException(
                Code.DEPLOYMENT_NAME_TAKEN,
                "Deployment " + next.name() + " cannot be updated: only one of the two versions has objectPerKey."
                        + " Remove the deployment first, or choose another name.",
                null);
    }

    private static void refuseMissingRoutes(Facts candidate, Facts served) {
        for (RouteKey key : served.keys()) {
            if (candidate.keys().stream()
                    .anyMatch(own -> own.answers(key) && candidate.streams(own) == served.streams(key))) continue;
            throw new ServeException(
                    Code.ROUTE_MISSING,
                    "Deployment " + candidate.name() + " cannot be deployed as a canary or shadow: it lacks the route "
                            + key.name()
                            + " of the version that serves. Add the route, or deploy it as a plain update.",
                    null);
        }
    }

    /** The other deployments whose previous version has one of these routes. */
    List<String> withPreviousRoute(FleetState fleet, Facts facts) {
        return fleet.deployments().values().stream()
                .filter(other -> !other.name().equals(facts.name()))
                .filter(other -> other.previous()
                        .flatMap(plan -> facts(plan.version()))
                        .filter(previous -> facts.keys().stream().anyMatch(previous::claims)
                                || !Collections.disjoint(facts.modelNames(), previous.modelNames()))
                        .isPresent())
                .map(DeploymentState::name)
                .toList();
    }

    /** During an update, replicas of another version also answer requests, so its token must protect them. */
    Optional<Facts> servedFacts(DeploymentState deployment) {
        Optional<String> ofReplicas = deployment.ready().stream()
                .flatMap(replica -> Stream.ofNullable(byNumber.get(replica.version())))
                .flatMap(version -> version.facts().tokenHash().stream())
                .findFirst();
        return deployment
                .served()
                .map(plan -> byNumber.get(plan.version()))
                .map(served -> served.facts().orToken(ofReplicas));
    }

    Map<Long, String> modelVersions(String deployment) {
        var models = new LinkedHashMap<Long, String>();
        for (Version version : byNumber.values())
            if (version.facts().name().equals(deployment))
                version.identity().modelReference().ifPresent(model -> models.put(version.ordinal(), model));
        return models;
    }

    /** A stream may be endless, so a removal waits for streams only as long as for other requests. */
    Optional<Duration> streamLimit(FleetState fleet, String replica) {
        if (fleet.holding(replica).filter(DeploymentState::removing).isEmpty()) return Optional.empty();
        return fleet.replica(replica)
                .flatMap(state -> facts(state.version()))
                .map(facts -> facts.limits().timeout());
    }

    /** Routers apply the timeout of the version that serves to all replicas. */
    long timeoutNanos(FleetState fleet, String replica) {
        return fleet.holding(replica)
                .flatMap(deployment ->
                        facts(deployment.served().orElse(deployment.wanted()).version()))
                .map(facts -> TimeUnit.NANOSECONDS.convert(facts.limits().timeout()))
                .orElse(Long.MAX_VALUE);
    }

    long deployNanos(long version) {
        return facts(version).orElseThrow().limits().deployTimeout().toNanos();
    }

    long nextNumber() {
        return next;
    }

    List<ControllerSnapshot.Version> snapshot() {
        var saved = new ArrayList<ControllerSnapshot.Version>();
        byNumber.forEach((number, v) -> saved.add(new ControllerSnapshot.Version(
                number, v.facts(), v.identity(), v.ordinal(), v.starter(), new TreeMap<>(filesOf(number)))));
        return saved;
    }

    void restore(ControllerSnapshot state, Histories histories) {
        next = state.nextVersion();
        lastOrdinals.putAll(state.lastOrdinals());
        for (ControllerSnapshot.Version v : state.versions()) {
            byNumber.put(v.number(), new Version(v.facts(), v.identity(), v.ordinal(), v.starter(), ""));
            files.put(v.number(), v.files());
            lastOrdinals.merge(v.facts().name(), v.ordinal(), Math::max);
            addTo(histories, v.number());
        }
    }
}
