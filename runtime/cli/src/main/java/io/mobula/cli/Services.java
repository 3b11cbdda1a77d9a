package io.mobula.cli;

import io.mobula.api.spi.command.CommandProvider;
import io.mobula.cli.control.ControlSource;
import io.mobula.cli.job.ActorSource;
import io.mobula.cli.job.ExplainSource;
import io.mobula.cli.job.JobService;
import io.mobula.cli.watch.WatchSource;
import io.mobula.system.CommandFailed;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/** The services that the commands call. Each is looked up only when a command uses it. */
public record Services(
        Supplier<NodeStarter> nodes,
        Supplier<StatusSource> status,
        Supplier<JobService> jobs,
        Supplier<ActorSource> actors,
        Supplier<ExplainSource> explain,
        Supplier<ControlSource> control,
        Supplier<WatchSource> watch,
        Supplier<MemorySource> memory,
        Supplier<SimRunner> sim,
        Supplier<List<CommandProvider>> provided) {

    /** The services that {@link ServiceLoader} finds on the class path. */
    public static Services installed() {
        return new Services(
                () -> load(NodeStarter.class),
                () -> load(StatusSource.class),
                () -> load(JobService.class),
                () -> load(ActorSource.class),
                () -> load(ExplainSource.class),
                () -> load(ControlSource.class),
                () -> load(WatchSource.class),
                () -> load(MemorySource.class),
                () -> load(SimRunner.class),
                () -> ServiceLoader.load(CommandProvider.class).stream()
                        .map(ServiceLoader.Provider::get)
                        .toList());
    }

    static <T> T load(Class<T> service) {
        return ServiceLoader.load(service)
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        "The class path has no implementation of %s. Run the `mobula` script of a complete build, which sets the class path."
                                .formatted(service.getSimpleName())));
    }
}
