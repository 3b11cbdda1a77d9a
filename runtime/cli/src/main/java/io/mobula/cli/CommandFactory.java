package io.mobula.cli;

import io.mobula.cli.control.ControlCommand;
import io.mobula.cli.control.ControlSource;
import io.mobula.cli.control.DrainCommand;
import io.mobula.cli.control.RestartCommand;
import io.mobula.cli.control.UpgradeCommand;
import io.mobula.cli.text.Console;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Creates the command objects with their services and console. Picocli creates all other objects itself. */
final class CommandFactory implements CommandLine.IFactory {
    private final Map<Class<?>, Supplier<?>> commands;

    CommandFactory(Services services, Console console) {
        var changes = new ChangeRecorder(services, console);
        Supplier<ControlSource> control =
                () -> new RecordedControl(services.control().get(), changes);
        commands = Map.ofEntries(
                entry(ClusterInit.class, () -> new ClusterInit(console)),
                entry(ClusterCert.class, () -> new ClusterCert(console)),
                entry(ClusterUp.class, () -> new ClusterUp(services, console)),
                entry(ClusterStop.class, () -> new ClusterStop(console)),
                entry(ClusterBackup.class, () -> new ClusterBackup(console)),
                entry(ClusterRestore.class, () -> new ClusterRestore(console)),
                entry(ControlCommand.Status.class, () -> new ControlCommand.Status(control, console)),
                entry(ControlCommand.Add.class, () -> new ControlCommand.Add(control, console)),
                entry(ControlCommand.Remove.class, () -> new ControlCommand.Remove(control, console)),
                entry(ControlCommand.Transfer.class, () -> new ControlCommand.Transfer(control, console)),
                entry(DrainCommand.class, () -> new DrainCommand(control, services.status(), console)),
                entry(
                        RestartCommand.class,
                        () -> new RestartCommand(control, services.status(), services.actors(), console)),
                entry(
                        UpgradeCommand.class,
                        () -> new UpgradeCommand(control, services.status(), services.actors(), console)),
                entry(AutoscaleCommand.class, () -> new AutoscaleCommand(services, console)),
                entry(NodeCommand.class, () -> new NodeCommand(services, console)),
                entry(StatusCommand.class, () -> new StatusCommand(services, console)),
                entry(SubmitCommand.class, () -> new SubmitCommand(services, console)),
                entry(JobsCommand.class, () -> new JobsCommand(services, console)),
                entry(LogsCommand.class, () -> new LogsCommand(services, console)),
                entry(StopCommand.class, () -> new StopCommand(services, console)),
                entry(ActorsCommand.class, () -> new ActorsCommand(services, console)),
                entry(ListCommand.class, () -> new ListCommand(services, console)),
                entry(ExplainCommand.class, () -> new ExplainCommand(services, console)),
                entry(EventsCommand.class, () -> new EventsCommand(services, console)),
                entry(TimelineCommand.class, () -> new TimelineCommand(services, console)),
                entry(MemoryCommand.class, () -> new MemoryCommand(services, console)),
                entry(StackCommand.class, () -> new StackCommand(services, console)),
                entry(SecretCommand.Set.class, () -> new SecretCommand.Set(changes, console)),
                entry(SecretCommand.ListNames.class, () -> new SecretCommand.ListNames(console)),
                entry(SecretCommand.Remove.class, () -> new SecretCommand.Remove(changes, console)),
                entry(SecretCommand.Rekey.class, () -> new SecretCommand.Rekey(changes, console)),
                entry(SimCommand.class, () -> new SimCommand(services, console)),
                entry(VersionCommand.class, () -> new VersionCommand(console)));
    }

    private static <C> Map.Entry<Class<?>, Supplier<?>> entry(Class<C> type, Supplier<C> command) {
        return Map.entry(type, command);
    }

    @Override
    public <K> K create(Class<K> type) throws Exception {
        Supplier<?> command = commands.get(type);
        return command == null ? CommandLine.defaultFactory().create(type) : type.cast(command.get());
    }
}
