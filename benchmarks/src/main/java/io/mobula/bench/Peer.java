package io.mobula.bench;

import static io.mobula.bench.WholeProgram.ACTOR_CALLS;
import static io.mobula.bench.WholeProgram.BACK_TO_BACK;
import static io.mobula.bench.WholeProgram.CHAIN;
import static io.mobula.bench.WholeProgram.COMPUTING_TASKS;
import static io.mobula.bench.WholeProgram.MANY_TASKS;
import static io.mobula.bench.WholeProgram.MAP;
import static io.mobula.bench.WholeProgram.ONE_TASK;
import static io.mobula.bench.WholeProgram.TASKS;
import static io.mobula.bench.WholeProgram.TASKS_IN_TURN;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A system that {@code --peer} measures beside Mobula. */
enum Peer {
    HAZELCAST,
    IGNITE,
    RAY,
    TEMPORAL_JAVA,
    DBOS_JAVA,
    DBOS,
    TEMPORAL,
    PREFECT,
    LUIGI,
    DAFT,
    DUCKDB,
    PEKKO;

    static Peer parse(String name) {
        for (Peer peer : values()) if (peer.word().equals(name)) return peer;
        String words = Stream.of(values()).map(Peer::word).collect(Collectors.joining(", "));
        throw new IllegalArgumentException("--peer must be one of " + words + ", not '" + name + "'");
    }

    /** The peer's name on the command line, in the cache folder and in the names of its files. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the peer has whole programs in Java. */
    boolean isJava() {
        return switch (this) {
            case HAZELCAST, IGNITE, TEMPORAL_JAVA, DBOS_JAVA -> true;
            case RAY, DBOS, TEMPORAL, PREFECT, LUIGI, DAFT, DUCKDB, PEKKO -> false;
        };
    }

    boolean hasTables() {
        return this == RAY || this == DAFT || this == DUCKDB;
    }

    boolean hasDurableSteps() {
        return switch (this) {
            case TEMPORAL_JAVA, DBOS_JAVA, DBOS, TEMPORAL, PREFECT, LUIGI -> true;
            case HAZELCAST, IGNITE, RAY, DAFT, DUCKDB, PEKKO -> false;
        };
    }

    /** The whole programs that the peer runs. Ray leaves out those that would take it more than a minute. */
    List<WholeProgram> programs() {
        return switch (this) {
            case HAZELCAST, IGNITE ->
                List.of(ONE_TASK, BACK_TO_BACK, TASKS, MANY_TASKS, TASKS_IN_TURN, COMPUTING_TASKS);
            case RAY -> List.of(ONE_TASK, TASKS, TASKS_IN_TURN, ACTOR_CALLS);
            case TEMPORAL_JAVA, DBOS_JAVA -> List.of(MAP, CHAIN);
            case DBOS, TEMPORAL, PREFECT, LUIGI, DAFT, DUCKDB, PEKKO -> List.of();
        };
    }
}
