package io.mobula.session.value;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.LastingLoader;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.ValueDigest;
import io.mobula.api.spi.ValueOutline;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.Payloads;
import io.mobula.session.error.RemoteCauses;
import io.mobula.session.stored.StoredValues;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.FieldList;
import io.mobula.wire.value.Layout;
import io.mobula.wire.value.OutlineReader;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.lang.foreign.MemorySegment;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts values to {@link SavedValue}s and back, for one job.
 *
 * <p>The bytes of a small value without refs are those of the {@link ValueCodec}. Any other value is a zero byte
 * followed by an encoded table of the value and its refs. If the table is large too, the name of its file takes its
 * place. Journals contain these bytes, so the format must stay readable.
 *
 * <p>Thread safety: any thread.
 */
public final class SavedValueCodec {
    /** The first byte of a saved value that has a table. No encoded value begins with this byte. */
    private static final byte TABLE = 0;

    private static final int MOST_CODECS = 16;

    private final JobRuntime runtime;
    private final DurableValues files;
    private final Optional<StoredValues> cluster;
    private final ClassLoader programLoader;
    private final MobulaSession taskSide;
    private final Map<ClassLoader, ValueCodec> codecs;
    private final Function<String, Optional<String>> fieldLists;

    private SavedValueCodec(JobRuntime runtime, DurableValues files, Optional<StoredValues> cluster) {
        this.runtime = runtime;
        this.files = files;
        this.cluster = cluster;
        Payloads program = runtime.payloads() instanceof StrictPayloads strict ? strict.program() : runtime.payloads();
        this.programLoader = Objects.requireNonNullElse(program.loader(), SavedValueCodec.class.getClassLoader());
        this.taskSide = runtime.root().withClassesOfTasks();
        this.codecs = new ConcurrentHashMap<>();
        this.fieldLists = _ -> Optional.empty();
    }

    private SavedValueCodec(SavedValueCodec other, DurableValues files, Function<String, Optional<String>> fieldLists) {
        this.runtime = other.runtime;
        this.files = files;
        this.cluster = other.cluster;
        this.programLoader = other.programLoader;
        this.taskSide = other.taskSide;
        this.codecs = other.codecs;
        this.fieldLists = fieldLists;
    }

    public static SavedValueCodec embedded(JobRuntime runtime, DurableValues files) {
        return new SavedValueCodec(runtime, files, Optional.empty());
    }

    public static SavedValueCodec onCluster(JobRuntime runtime, StoredValues store) {
        return new SavedValueCodec(runtime, store.durable(), Optional.of(store));
    }

    public DurableValues files() {
        return files;
    }

    /** This codec with another place for the large parts of values. */
    public SavedValueCodec with(DurableValues otherFiles) {
        return new SavedValueCodec(this, otherFiles, fieldLists);
    }

    /** This codec with the fields that saved classes had. Call it before the first use. */
    public SavedValueCodec withFieldLists(Function<String, Optional<String>> find) {
        return new SavedValueCodec(this, files, find);
    }

    private ValueCodec codec(ClassLoader classes) {
        ClassLoader loader = LastingLoader.resolve(classes);
        ValueCodec known = codecs.get(loader);
        if (known != null) return known;
        if (codecs.size() >= MOST_CODECS) codecs.clear(); // a codec keeps its loader from being collected
        return codecs.computeIfAbsent(loader, _ -> ValueCodec.forSavedValues(loader, fieldLists));
    }

    /** Whether this is the second loader of the strict mode. */
    private boolean isOfStrictTasks(@Nullable ClassLoader loader) {
        return runtime.payloads() instanceof StrictPayloads strict && Objects.equals(strict.loader(), loader);
    }

    /** Implements {@link io.mobula.api.spi.RunStorage#save}, and reports the classes that the value uses. */
    public SavedValue save(@Nullable Object value, String name, Consumer<FieldList> classes) {
        try {
            return encode(value, name, classes);
        } catch (RuntimeException failure) {
            if (value instanceof Throwable error && !(failure instanceof ObjectStoreFullException))
                return encode(RemoteCauses.of(error), name, classes);
            throw failure;
        }
    }

    /** Encodes the state of an actor, whatever its size, as the bytes of a saved value without files. */
    public byte[] encodeState(Object state, Map<Object, String> mapValues, Consumer<FieldList> classes) {
        Layout layout = codec(actorClasses(runtime)).layOut(state, new RefPorts.ActorState(runtime, mapValues));
        layout.forEachFieldList(classes);
        return layout.encoded().bytes();
    }

    /** Like {@link #load}, with this session. */
    public @Nullable Object loadState(SavedValue value, MobulaSession session, ClassLoader classes) {
        return load(value, codec(classes), session);
    }

    public ClassLoader programClasses() {
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        return isOfStrictTasks(context) ? context : programLoader;
    }

    public ClassLoader actorClasses(JobRuntime of) {
        return Objects.requireNonNullElse(of.payloads().loader(), programLoader);
    }

    /** Implements {@link io.mobula.api.spi.RunStorage#digest}. */
    public ValueDigest digest(@Nullable Object value, ClassLoader classes, UnaryOperator<Object> replace) {
        return codec(classes).digest(value, replace);
    }

    private SavedValue encode(@Nullable Object value, String name, Consumer<FieldList> classes) {
        ValueCodec codec = codec(programClasses());
        var encoder = new SavedValueEncoder(runtime, codec, name);
        SavedValueEncoder.Survey survey = encoder.survey(value);
        survey.layout().forEachFieldList(classes);
        if (survey.refs().isEmpty() && survey.layout().sizeBytes() <= SavedValue.MOST_INLINE_BYTES)
            return new SavedValue(survey.layout().encoded().bytes(), List.of());

        Collection<DurableRef> refs = new SavedRefTable(encoder, files, cluster).save(survey);
        var written = new LinkedHashSet<DurableValue>();
        for (DurableRef ref : refs) if (ref.content() instanceof DurableRef.Large(DurableValue file)) written.add(file);
        Layout table = codec.layOut(DurableRefCodec.write(refs), RefsPort.NONE);
        if (table.sizeBytes() >= SavedValue.MOST_INLINE_BYTES) {
            DurableValue file = files.save(table.asBlob());
            written.add(file);
            table = codec.layOut(DurableRefCodec.write(file), RefsPort.NONE);
        }
        var bytes = new byte[1 + (int) table.sizeBytes()];
        bytes[0] = TABLE;
        table.writeTo(MemorySegment.ofArray(bytes).asSlice(1));
        return new SavedValue(
                bytes,
                written.stream()
                        .map(file -> new SavedValue.File(file.sha256(), file.sizeBytes()))
                        .toList());
    }

    /** Implements {@link io.mobula.api.spi.RunStorage#load}. */
    public @Nullable Object load(SavedValue value, ClassLoader classes) {
        return load(value, codec(classes), isOfStrictTasks(classes) ? taskSide : runtime.root());
    }

    private @Nullable Object load(SavedValue value, ValueCodec codec, MobulaSession session) {
        byte[] bytes = value.bytes();
        if (bytes.length == 0 || bytes[0] != TABLE)
            return codec.decode(
                    new Encoded(bytes, List.of()), new DurableRefReader(Map.of(), codec, files).port(session));

        Map<RefKey, DurableRef> refs = table(codec, bytes);
        return new DurableRefReader(refs, codec, files)
                .read(Objects.requireNonNull(refs.get(SavedRefTable.ROOT)), session);
    }

    /** Implements {@link io.mobula.api.spi.RunStorage#outline}. */
    public ValueOutline outline(SavedValue value, ValueOutline.Limits limits, SecretMask mask) {
        return rootBytes(value, ValueOutline.MOST_BYTES)
                .map(bytes -> OutlineReader.read(bytes, limits, fieldLists, mask))
                .orElseGet(() -> ValueOutline.unread("it is larger than " + (ValueOutline.MOST_BYTES >> 20) + " MiB"));
    }

    /** Implements {@link io.mobula.api.spi.RunStorage#exactOutline}. */
    public ValueOutline exactOutline(SavedValue value, int maxItems) {
        return OutlineReader.readExact(rootBytes(value, Long.MAX_VALUE).orElseThrow(), maxItems, fieldLists);
    }

    /** The encoded value without the contents of its refs; empty if its file is larger than the limit. */
    private Optional<SegmentMemory> rootBytes(SavedValue value, long maxBytes) {
        MemorySegment bytes = MemorySegment.ofArray(value.bytes());
        if (value.bytes().length > 0 && value.bytes()[0] == TABLE) {
            DurableRef root = table(codec(ClassLoader.getPlatformClassLoader()), value.bytes())
                    .get(SavedRefTable.ROOT);
            switch (Objects.requireNonNull(root).content()) {
                case DurableRef.Small(Encoded small) -> bytes = MemorySegment.ofArray(small.bytes());
                case DurableRef.Large(DurableValue file) -> {
                    if (file.sizeBytes() > maxBytes) return Optional.empty();
                    bytes = files.load(file);
                }
            }
        }
        return Optional.of(new SegmentMemory(bytes));
    }

    private Map<RefKey, DurableRef> table(ValueCodec codec, byte[] bytes) {
        Object[] table = decodeTable(codec, MemorySegment.ofArray(bytes).asSlice(1));
        if (table[0] instanceof String) table = decodeTable(codec, files.load(DurableRefCodec.value(table)));
        return DurableRefCodec.read(table);
    }

    private static Object[] decodeTable(ValueCodec codec, MemorySegment bytes) {
        return (Object[]) Objects.requireNonNull(codec.decode(new SegmentMemory(bytes), RefsPort.NONE));
    }

    /** Implements {@link io.mobula.api.spi.RunStorage#claim}. */
    public boolean claim(SavedValue value) {
        try {
            for (SavedValue.File file : value.files()) files.claim(new DurableValue(file.sha256(), file.sizeBytes()));
            return true;
        } catch (ObjectLostException missing) {
            if (Thread.currentThread().isInterrupted()) throw missing; // the file may well exist
            return false;
        }
    }
}
