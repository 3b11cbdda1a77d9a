package io.mobula.cli;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.job.ActorKiller;
import io.mobula.cli.job.ActorSource;
import io.mobula.cli.job.Target;
import io.mobula.cli.job.TokenSource;
import io.mobula.cli.text.Figures;
import io.mobula.report.ClusterStatus;
import io.mobula.report.ClusterUse;
import io.mobula.report.Counts;
import io.mobula.report.Job;
import io.mobula.system.CommandFailed;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "project",
        description = {
            "Give teams their own runs, deployments, secrets and quotas.",
            "",
            "Other commands and programs choose a project with --project or MOBULA_PROJECT."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula project create sales --cpus 16 --gpus 0 --storage 50g",
            "  mobula project set sales --weight 3 --cpus none"
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ProjectCommand.Create.class,
            ProjectCommand.ListAll.class,
            ProjectCommand.Show.class,
            ProjectCommand.Change.class,
            ProjectCommand.Remove.class
        })
final class ProjectCommand extends Subcommand implements Runnable {
    @Override
    public void run() {
        throw misused("Add a command: create, list, show, set or remove.");
    }

    abstract static class Action extends TargetedCommand {
        abstract void run(Mobula session, RunStorage storage);

        /** MOBULA_PROJECT may name the project that is about to be created, so admins work from the default one. */
        Mobula connect() {
            try {
                return Mobula.connect(cluster.connectOptions().withProject(ProjectName.DEFAULT.text()));
            } catch (ConnectionException refused) {
                if (refused.code() != ErrorCode.ACCESS_DENIED) throw refused;
                throw new ConnectionException(
                        ErrorCode.ACCESS_DENIED,
                        "This token may not create, change or remove projects: that needs the role admin in the whole cluster. Ask such an admin",
                        refused);
            }
        }

        @Override
        public Integer call() {
            try (Mobula session = connect()) {
                RunStorage storage = RunStorage.of(session);
                run(session, storage);
                return Main.OK;
            } catch (IllegalArgumentException refused) {
                throw misused(String.valueOf(refused.getMessage()).replaceFirst("\\.?$", "."));
            }
        }
    }

    abstract static class NamedAction extends Action {
        @Parameters(
                paramLabel = "NAME",
                converter = ProjectTargetOption.NameConverter.class,
                description = "Up to 40 of a-z, 0-9, '-' and '_'.")
        ProjectName name;

        long livingActors(Target project) {
            return services.actors().get().actors(project).stream()
                    .filter(actor -> actor.state() != ActorSource.State.DEAD)
                    .count();
        }
    }

    @Command(name = "create", description = "Create a project. Without options it has no quota.")
    static final class Create extends NamedAction {
        @Mixin
        private ProjectSettings settings;

        @Override
        void run(Mobula session, RunStorage storage) {
            if (!storage.projects().create(settings.applyTo(Project.named(name))))
                throw new CommandFailed(
                        "Project %s exists already. Change it with `mobula project set %1$s`.".formatted(name));
            changes().record(cluster.target(), "createProject", name.text());
            console.line("Created project %s. Use it with --project %1$s or MOBULA_PROJECT=%1$s.".formatted(name));
        }
    }

    @Command(name = "list", description = "Show the projects, their quotas and their present use.")
    static final class ListAll extends Action {
        @Option(names = "--json", description = "Print JSON instead of a table.")
        private boolean json;

        @Option(
                names = "--project",
                paramLabel = "NAME",
                converter = ProjectTargetOption.NameConverter.class,
                description = "Project to connect to, for a token with roles in several. The list has all of them.")
        private Optional<ProjectName> home = Optional.empty();

        @Override
        Mobula connect() {
            ConnectOptions options = cluster.connectOptions();
            return Mobula.connect(
                    home.map(name -> options.withProject(name.text())).orElse(options));
        }

        @Override
        void run(Mobula session, RunStorage storage) {
            ClusterUse use = services.watch().get().usage(cluster.target());
            List<ProjectRow> rows = storage.projects().listReadable().stream()
                    .map(project -> ProjectRow.of(project, use, storage))
                    .toList();
            if (json) printJson(rows);
            else ProjectRow.table(rows).print(console);
        }
    }

    @Command(name = "show", description = "Show a project's quota and use, and the reasons why its work waits.")
    static final class Show extends NamedAction {
        @Option(names = "--json", description = "Print JSON instead of a table.")
        private boolean json;

        @Override
        Mobula connect() {
            return Mobula.connect(cluster.connectOptions().withProject(name.text()));
        }

        @Override
        void run(Mobula session, RunStorage storage) {
            ClusterUse use = services.watch().get().usage(cluster.target().withProject(name));
            ProjectRow row = ProjectRow.of(storage.projects().get(name), use, storage);
            if (json) {
                printJson(row);
                return;
            }
            ProjectRow.table(List.of(row)).print(console);
            for (ClusterStatus.Wait wait : use.status().waits())
                console.line(PrintableText.of("  %s (%s): %s".formatted(wait.job(), wait.name(), wait.text())));
        }
    }

    @Command(name = "set", description = "Change a project. A lower quota stops no work that has started.")
    static final class Change extends NamedAction {
        @Mixin
        private ProjectSettings settings;

        @Override
        void run(Mobula session, RunStorage storage) {
            if (settings.isEmpty())
                throw misused("Add a setting: --cpus, --gpus, --storage, --weight or --description.");
            storage.projects().update(name, settings::applyTo);
            changes().record(cluster.target(), "setProject", name.text());
            console.line("Changed project %s.".formatted(name));
        }
    }

    @Command(name = "remove", description = "Remove a project in which no program runs.")
    static final class Remove extends NamedAction {
        @Option(
                names = "--force",
                description =
                        "Also delete its runs, workflows, triggers, assets, secrets and actors by key, and end its deployments and actors.")
        private boolean force;

        @Override
        void run(Mobula session, RunStorage storage) {
            if (name.isDefault()) throw misused("The project default cannot be removed.");
            Target project = cluster.target().withProject(name);
            requireNoJobs(project);
            requireNoRoles(storage);
            if (!force) requireEmpty(project, storage.storedBytes(name));
            ActorKiller actors =
                    ServiceLoader.load(ActorKiller.class).findFirst().orElseThrow();
            storage.projects().clear(name); // first, so that no trigger starts new actors
            do actors.killAll(session, project);
            while (livingActors(project) > 0); // a controller may have replaced a replica
            storage.projects().remove(name);
            changes().record(cluster.target(), "removeProject", name.text());
            console.line("Removed project %s.".formatted(name));
        }

        private void requireNoJobs(Target project) {
            List<String> jobs = services.jobs().get().jobs(project).jobs().stream()
                    .filter(job -> !job.hasEnded())
                    .map(Job::id)
                    .toList();
            if (!jobs.isEmpty())
                throw new CommandFailed(
                        "Project %s still runs %s. End them first; `mobula jobs --project %1$s` lists them."
                                .formatted(name, String.join(", ", jobs)));
        }

        private void requireNoRoles(RunStorage storage) {
            TokenSource source =
                    ServiceLoader.load(TokenSource.class).findFirst().orElseThrow();
            if (source.isInLoginRoles(storage, name))
                throw new CommandFailed(
                        "The setting login.roles gives groups a role in project %s, and they would keep it in a new project with that name. Take the project out of the setting, and restart the control nodes first."
                                .formatted(name));
            List<String> tokens = source.tokensOf(storage, name);
            if (!tokens.isEmpty())
                throw new CommandFailed(
                        "These tokens have a role in project %s, and would keep it in a new project with that name: %s. Revoke them first with `mobula token revoke NAME`."
                                .formatted(name, String.join(", ", tokens)));
        }

        private void requireEmpty(Target project, long storedBytes) {
            long actors = livingActors(project);
            if (storedBytes > 0 || actors > 0)
                throw new CommandFailed("Project %s has %s of stored data and %s. Add --force to delete them for good."
                        .formatted(name, Figures.bytes(storedBytes), Counts.of(actors, "living actor")));
        }
    }
}
