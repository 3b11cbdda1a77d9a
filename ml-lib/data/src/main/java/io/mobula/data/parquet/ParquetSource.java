package io.mobula.data.parquet;

import io.mobula.data.Column;
import io.mobula.data.IfColumnsDiffer;
import io.mobula.data.Schema;
import io.mobula.data.file.FileSource;
import io.mobula.data.file.FolderColumns;
import io.mobula.data.file.InputFile;
import io.mobula.data.file.TableFiles;
import io.mobula.data.plan.Chain;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.sql.GrowingSchema;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Sql;
import io.mobula.data.sql.Types;
import io.mobula.data.sql.UnitedSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** The Parquet files of a pattern. It compares all footers, because DuckDB casts later files to the first one's types. */
public record ParquetSource(String pattern, IfColumnsDiffer rule) implements FileSource {
    private static final int MAX_FILES_PER_TASK = 64;

    public ParquetSource {
        pattern = InputFile.absolutePattern(pattern);
    }

    @Override
    public Scan open(Job job) {
        TableFiles files = TableFiles.of(pattern);
        List<Footer> footers = footers(job, files.files());
        var united = new UnitedSchema(
                job.session(),
                rule,
                footers.getFirst().file().name(),
                footers.getFirst().schema());
        for (Footer footer : footers) united.add(footer.file().name(), footer.schema());
        return scan(job, files, footers, united.schema());
    }

    /** Opens the files of an asset, which may gain columns. */
    public static Scan scanAsset(Job job, TableFiles files) {
        List<Footer> footers = footers(job, files.files());
        List<GrowingSchema.Part> parts = IntStream.range(0, footers.size())
                .mapToObj(i -> part(files.entries().get(i), footers.get(i)))
                .toList();
        GrowingSchema.requireNoColumnLost(files.asset().orElseThrow(), parts);
        return scan(job, files, footers, GrowingSchema.of(job.session(), parts));
    }

    private static GrowingSchema.Part part(TableFiles.Entry file, Footer footer) {
        return new GrowingSchema.Part(file.label(), footer.schema(), footer.withoutValues(), footer.rows() > 0);
    }

    private static Scan scan(Job job, TableFiles files, List<Footer> footers, Schema inFiles) {
        var folders = new FolderColumns(files, inFiles);
        Schema schema = folders.after(inFiles);
        var all = new ArrayList<WholeFile>();
        var conversions = new HashMap<Schema, String>(); // most files have the same columns
        for (int i = 0; i < footers.size(); i++) {
            TableFiles.Entry file = files.entries().get(i);
            String conversion = conversions.computeIfAbsent(
                    part(file, footers.get(i)).needed(inFiles), needed -> Types.conform(needed, inFiles));
            var constants = new StringBuilder();
            Map<String, String> values = folders.values(file);
            for (Column column : folders.columns()) {
                String value = values.get(column.name());
                constants.append(", CAST(%s AS %s) AS %s"
                        .formatted(value == null ? "NULL" : Sql.text(value), column.type(), Sql.name(column.name())));
            }
            all.add(new WholeFile(footers.get(i), constants.isEmpty() ? conversion : conversion + constants));
        }
        return new Scan(schema, () -> shards(schema, all, job.limits().shardBytes()));
    }

    /** @param columns the list of a {@code SELECT} that turns its columns into those of the table */
    private record WholeFile(Footer footer, String columns) {
        ParquetShard.Range range() {
            return new ParquetShard.Range(footer.file(), footer.columns(), columns, 0, footer.rows(), Optional.empty());
        }

        /** The ranges up to each of these rows. A range of whole row groups is selected by their numbers. */
        List<ParquetShard.Range> cutAt(List<Long> ends) {
            long[] groupStarts = new long[footer.groups().size() + 1];
            for (int i = 1; i < groupStarts.length; i++)
                groupStarts[i] = groupStarts[i - 1] + footer.groups().get(i - 1).rows();
            ParquetShard.Range whole = range();
            var ranges = new ArrayList<ParquetShard.Range>();
            long start = 0;
            for (long end : ends) {
                ParquetShard.Range part = whole.rows(start, end);
                int from = Arrays.binarySearch(groupStarts, start);
                int to = Arrays.binarySearch(groupStarts, end);
                ranges.add(from >= 0 && to >= 0 ? part.asGroups(from, to) : part);
                start = end;
            }
            return ranges;
        }
    }

    /** INT96 times get nanoseconds only if a file needs them, because other files may need the years beyond 2261. */
    private static List<Footer> footers(Job job, List<InputFile> files) {
        List<Footer> footers = footers(job, files, false);
        return footers.stream().anyMatch(Footer::losesNanos) ? footers(job, files, true) : footers;
    }

    private static List<Footer> footers(Job job, List<InputFile> files, boolean withNanos) {
        if (files.size() <= MAX_FILES_PER_TASK) return Footer.read(job.session(), files, withNanos);
        List<List<InputFile>> lists = files.stream()
                .gather(Gatherers.windowFixed(MAX_FILES_PER_TASK))
                .map(List::copyOf)
                .toList();
        return job
                .run(
                        "read footers",
                        Collections.nCopies(lists.size(), Chain.withoutRows()),
                        i -> new Footers(lists.get(i), withNanos))
                .stream()
                .flatMap(output -> output.value().stream())
                .toList();
    }

    private record Footers(List<InputFile> files, boolean withNanos) implements Sink<List<Footer>> {
        @Override
        public Output<List<Footer>> write(ShardRun run, Relation none) {
            return new Output<>(Footer.read(run.session(), files, withNanos), 0);
        }
    }

    private static List<ParquetShard> shards(Schema schema, List<WholeFile> files, long shardBytes) {
        var shards = new ArrayList<ParquetShard>();
        var small = new ArrayList<ParquetShard.Range>();
        long smallBytes = 0;
        for (WholeFile file : files) {
            Footer footer = file.footer();
            if (footer.rows() == 0) continue;
            if (!small.isEmpty() && (smallBytes + footer.bytes() > shardBytes || small.size() == MAX_FILES_PER_TASK)) {
                shards.add(new ParquetShard(schema, List.copyOf(small)));
                small.clear();
                smallBytes = 0;
            }
            // A column of the file would hide DuckDB's row numbers.
            if (footer.bytes() <= shardBytes
                    || footer.schema().find(ParquetShard.ROW_NUMBER).isPresent()) {
                small.add(file.range());
                smallBytes += footer.bytes();
                continue;
            }
            for (ParquetShard.Range range : file.cutAt(ends(footer, shardBytes)))
                shards.add(new ParquetShard(schema, List.of(range)));
        }
        if (!small.isEmpty()) shards.add(new ParquetShard(schema, List.copyOf(small)));
        return shards;
    }

    /** Cuts a file into even ranges between its row groups. It cuts within a group only if that is larger than a shard. */
    private static List<Long> ends(Footer footer, long shardBytes) {
        long evenBytes = footer.bytes() / Math.ceilDiv(footer.bytes(), shardBytes);
        var ends = new ArrayList<Long>();
        long row = 0;
        long bytes = 0;
        for (Footer.RowGroup group : footer.groups()) {
            if (group.rows() == 0) continue;
            long pieces = Math.clamp(Math.ceilDiv(group.bytes(), shardBytes), 1, group.rows());
            for (long piece = 1; piece < pieces; piece++) ends.add(row + group.rows() * piece / pieces);
            row += group.rows();
            bytes += group.bytes();
            if (bytes >= evenBytes || row == footer.rows()) {
                ends.add(row);
                bytes = 0;
            }
        }
        return ends;
    }

    @Override
    public String describe() {
        return "read Parquet " + pattern;
    }
}
