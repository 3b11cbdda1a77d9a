package io.mobula.cli.job;

import io.mobula.cli.job.ActorSource.Actor;
import io.mobula.cli.job.ActorSource.State;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Console.Style;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import io.mobula.report.Counts;
import java.util.List;

/** Prints actors as a table. */
public final class ActorsReport {
    /** Which actors are shown. */
    public enum Which {
        /** The living actors that programs have started. */
        LIVING,
        ALL;

        public boolean has(Actor actor) {
            return this == ALL || (actor.state() != State.DEAD && !ActorSource.isShard(actor));
        }
    }

    private ActorsReport() {}

    public static void print(List<Actor> actors, Which which, Console console) {
        List<Actor> shown = actors.stream().filter(which::has).toList();
        long shards = actors.stream()
                .filter(actor -> ActorSource.isShard(actor) && actor.state() != State.DEAD)
                .count();
        long dead = actors.stream()
                .filter(actor -> !which.has(actor) && !ActorSource.isShard(actor))
                .count();
        console.line("");
        if (!shown.isEmpty()) table(shown).print(console);
        else if (which == Which.ALL) console.line("  No actors.");
        else console.line(shards > 0 ? "  Only actors by key are alive." : "  No actors are alive.");
        if (shards > 0 || dead > 0) console.line("");
        if (shards > 0)
            console.line(console.styled(
                    Style.FAINT,
                    "  Actors by key run in " + Counts.of(shards, "shard") + ". To see them, run: mobula keys list"));
        if (dead > 0)
            console.line(console.styled(
                    Style.FAINT,
                    "  " + Counts.of(dead, "actor") + " died earlier. To see them, run: mobula actors --all"));
        console.line("");
    }

    private static Table table(List<Actor> actors) {
        Table table = new Table(
                Column.word("ACTOR"),
                Column.text("NAME"),
                Column.text("CLASS"),
                Column.word("STATE"),
                Column.text("NODE"),
                Column.figure("RESTARTS"),
                Column.text("JOB"),
                Column.text("REMARK"));
        for (Actor actor : actors)
            table.row(
                    actor.id(),
                    actor.name().orElse("-"),
                    actor.type(),
                    actor.state().name(),
                    actor.node().orElse("-"),
                    Integer.toString(actor.restarts()),
                    actor.job(),
                    actor.cause().orElse(""));
        return table.withProjects(actors.stream().map(Actor::project).toList());
    }
}
