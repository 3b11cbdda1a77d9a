package io.mobula.data.plan;

import io.mobula.data.sql.Session;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Notes the finished shards of one stage in a {@link WorkFolder}, and finds those of earlier attempts. */
final class FinishedShards<R> {
    private record Note(long rows, List<ResumableSink.File> files) {}

    private record Place<R>(String name, ResumableSink<R> sink) {}

    private final WorkFolder folder;
    private final Map<Integer, Place<R>> places = new HashMap<>();

    FinishedShards(WorkFolder folder, ShardKeys keys, List<Chain> chains, IntFunction<Sink<R>> sinks) {
        this.folder = folder;
        for (int i = 0; i < chains.size(); i++) {
            if (!(sinks.apply(i) instanceof ResumableSink<R> sink)) continue;
            Optional<String> key = keys.of(chains.get(i), i, sink);
            if (key.isPresent()) places.put(i, new Place<>(key.get() + ".json", sink));
        }
    }

    /** The outputs of earlier attempts, by the positions of their shards. */
    Map<Integer, Sink.Output<R>> earlier() {
        var outputs = new HashMap<Integer, Sink.Output<R>>();
        places.forEach((index, place) -> read(place.name())
                .filter(note -> note.files().stream().allMatch(file -> folder.has(file.name())))
                .ifPresent(note ->
                        outputs.put(index, new Sink.Output<>(place.sink().result(note.files()), note.rows()))));
        return outputs;
    }

    private Optional<Note> read(String name) {
        if (!folder.has(name)) return Optional.empty();
        try {
            return Optional.of(JsonMapper.shared().readValue(folder.read(name), Note.class));
        } catch (IOException | JacksonException _) {
            return Optional.empty(); // a crash has cut it off, and the shard runs again
        }
    }

    /** The files of the output must be on the disk. */
    void add(int index, Sink.Output<R> output) {
        Place<R> place = places.get(index);
        if (place == null) return;
        var note = new Note(output.rows(), place.sink().files(output));
        try {
            folder.write(place.name(), JsonMapper.shared().writeValueAsString(note));
        } catch (IOException e) {
            throw Session.cannotWrite("the note of a finished shard", e);
        }
    }
}
