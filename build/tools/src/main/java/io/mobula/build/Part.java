package io.mobula.build;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A part of the slowest tests. CI runs the upgrades for each commit, and one other part. */
enum Part {
    UPGRADE,
    RUNTIME,
    NETWORKS,
    DRILLS,
    LIBRARIES,
    PIPELINES,
    PIPELINE_DRILLS,
    CONSOLE,
    MODELS,
    DELIVERY,
    MACHINES;

    /** Each has one day. */
    static final List<Part> IN_TURN = List.of(
            CONSOLE, RUNTIME, DRILLS, PIPELINE_DRILLS, MODELS, DELIVERY, MACHINES, NETWORKS, LIBRARIES, PIPELINES);

    static Part named(String name) {
        return Stream.of(values())
                .filter(part -> part.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> Help.refusal("verify", "There is no part " + name));
    }

    /** The day in UTC chooses, not the commit's hash, so that the fix for a failure gets the part that has failed. */
    static Part ofLastCommit(Checkout checkout) {
        var lines = new ArrayList<String>();
        if (!Command.of("git", "-C", checkout.root(), "log", "-1", "--format=%ct")
                .succeeds(lines::add))
            throw Help.refusal("verify", "This folder has no commit that could choose a part. Name one");
        return at(Instant.ofEpochSecond(Long.parseLong(lines.getLast())));
    }

    static Part at(Instant time) {
        return IN_TURN.get(
                Math.floorMod(LocalDate.ofInstant(time, ZoneOffset.UTC).toEpochDay(), IN_TURN.size()));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
