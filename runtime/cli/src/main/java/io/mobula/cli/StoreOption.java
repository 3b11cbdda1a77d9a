package io.mobula.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that choose between a cluster and the data of embedded programs. */
class StoreOption {
    @Mixin
    private ProjectTargetOption cluster;

    @Option(names = "--local", description = "Use the data of embedded programs, even if a cluster runs.")
    private boolean local;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Known after {@link #connect}, because the token may choose it. */
    private ProjectName usedProject = ProjectName.DEFAULT;

    private boolean isLocal() {
        return local || !cluster.hasCluster();
    }

    Optional<ProjectName> chosenProject() {
        return cluster.project();
    }

    /** Names the cluster or the folder, for messages. */
    String place() {
        return isLocal() ? "the embedded programs of " + cluster.folder().dir() : "the cluster at " + cluster.target();
    }

    /** Like {@link #place}, with the project. */
    String owner() {
        return usedProject.isDefault() ? place() : "project " + usedProject + " of " + place();
    }

    void recordChange(ChangeRecorder changes, String operation, String subject) {
        if (!isLocal()) changes.record(cluster.target(), operation, subject);
    }

    void connect(Consumer<Mobula> action) {
        try (Mobula mobula = Mobula.connect(isLocal() ? cluster.embedded() : cluster.connectOptions())) {
            usedProject = RunStorage.of(mobula).project();
            action.accept(mobula);
        } catch (IllegalArgumentException refused) {
            throw new ParameterException(spec.commandLine(), refused.getMessage() + ".", refused);
        }
    }
}
