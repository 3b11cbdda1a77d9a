package io.mobula.cli;

import io.mobula.cli.job.ActorSource.Actor;
import io.mobula.cli.job.ActorsReport;
import io.mobula.cli.job.ActorsReport.Which;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "actors",
        description = {
            "List the actors of a cluster.",
            "",
            "Shows actors that are alive, starting, or waiting for a node with room. With --all it also shows dead actors that the cluster still remembers."
        },
        footer = {
            "",
            "Examples:",
            "",
            "  mobula actors",
            "  mobula actors --all --json",
            "",
            "Exit codes: 0 success, 1 the cluster did not answer, 2 wrong usage."
        })
final class ActorsCommand extends ProjectTargetedCommand {
    @Option(names = "--all", description = "Also list dead actors, and the shards that run actors by key.")
    private boolean all;

    @Option(names = "--json", description = "Print JSON instead of a table.")
    private boolean json;

    @Override
    public Integer call() {
        List<Actor> actors = services.actors().get().actors(cluster.target());
        Which which = all ? Which.ALL : Which.LIVING;
        if (json) printJson(actors.stream().filter(which::has).toList());
        else ActorsReport.print(actors, which, console);
        return Main.OK;
    }
}
