package io.mobula.data.plan;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A shard and the steps that its rows go through. One task runs all of it. */
public record Chain(Shard shard, Schema shardSchema, List<Link> links) implements Serializable {
    /** @param index the position of the shard at this step; a later union may give it another one */
    public record Link(Step step, int index, Schema output) implements Serializable {}

    public static Chain of(Shard shard, Schema schema) {
        return new Chain(shard, schema, List.of());
    }

    /** For a task whose sink does all the work. */
    public static Chain withoutRows() {
        var schema = new Schema(List.of(new Column("nothing", "BOOLEAN")));
        return of(new Blocks(schema, List.of()), schema);
    }

    public Chain then(Step step, int index, Schema output) {
        return new Chain(
                shard,
                shardSchema,
                Stream.concat(links.stream(), Stream.of(new Link(step, index, output)))
                        .toList());
    }

    /** The number of rows after the last step, if it is known without reading them. */
    public OptionalLong rows() {
        return links.stream().allMatch(link -> link.step().keepsRows()) ? shard.rows() : OptionalLong.empty();
    }

    /** The same rows as up to this many even chains. */
    public List<Chain> divide(int parts) {
        if (rows().isEmpty()) return List.of(this);
        return shard.divide(parts).stream()
                .map(part -> new Chain(part, shardSchema, links))
                .toList();
    }

    Optional<Pool> pool() {
        return links.stream().flatMap(link -> link.step().pool().stream()).findFirst();
    }

    Relation open(Session session, Optional<Object> actor) throws IOException {
        var rows = new Relation(shard.open(session), shardSchema);
        for (Link link : links) {
            rows = new Relation(
                    link.step().apply(new ShardRun(session, link.index(), actor, shard), rows), link.output());
        }
        return rows;
    }
}
