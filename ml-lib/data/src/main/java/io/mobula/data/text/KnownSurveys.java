package io.mobula.data.text;

import io.mobula.data.Schema;
import io.mobula.data.file.InputFile;
import io.mobula.data.file.TableFiles;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Shard;
import io.mobula.data.plan.Source;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;

/** Keeps the survey of a source for its next actions, until its files change or no table uses it. Thread safety: any thread. */
public final class KnownSurveys {
    /** The result of a survey. It must not refer to its source, which could then never be freed. */
    public record Found(Schema schema, List<? extends Shard> shards) {
        public Source.Scan scan() {
            return new Source.Scan(schema, this::shards);
        }
    }

    private record Known(List<InputFile> files, List<Optional<String>> stamps, long shardBytes, Found found) {}

    private static final Map<Source, Known> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

    private KnownSurveys() {}

    /** Lists the files, and surveys them unless the last survey has seen the same ones. */
    public static Source.Scan open(Source source, String pattern, Job job, Function<TableFiles, Found> survey) {
        TableFiles listed = TableFiles.of(pattern);
        List<InputFile> files = listed.files();
        long shardBytes = job.limits().shardBytes();
        List<Optional<String>> stamps = files.stream().map(InputFile::stamp).toList();
        Known known = KNOWN.get(source);
        if (known == null
                || known.shardBytes != shardBytes
                || !known.files.equals(files)
                || !known.stamps.equals(stamps)) {
            known = new Known(files, stamps, shardBytes, survey.apply(listed));
            if (stamps.stream().allMatch(Optional::isPresent)) KNOWN.put(source, known);
        }
        return known.found.scan();
    }
}
