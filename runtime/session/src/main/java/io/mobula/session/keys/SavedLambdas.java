package io.mobula.session.keys;

import com.google.protobuf.ByteString;
import io.mobula.api.spi.ShardRequest;
import io.mobula.code.CallerLoader;
import io.mobula.code.Sha256;
import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.MobulaSession;
import io.mobula.session.state.StateStorage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores the class file of each saved send's lambda, so that a version without that lambda can still run it (KEY-14). It
 * then runs like the call of another build: see {@link CallerLoader}.
 *
 * <p>Thread safety: any thread.
 */
final class SavedLambdas {
    /** The class in which a lambda was written. */
    record Source(String name, String sha256, ByteString file) {
        static Optional<Source> find(String name, ClassLoader classes) {
            try (InputStream in = classes.getResourceAsStream(resourceOf(name))) {
                if (in == null) return Optional.empty();
                byte[] file = in.readAllBytes();
                return Optional.of(new Source(name, Sha256.of(file), ByteString.copyFrom(file)));
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
    }

    private static final ClassValue<Optional<Source>> SOURCES = new ClassValue<>() {
        @Override
        protected Optional<Source> computeValue(Class<?> body) {
            int end = body.getName().indexOf("$$Lambda");
            return end < 0 ? Optional.empty() : Source.find(body.getName().substring(0, end), body.getClassLoader());
        }
    };

    private final EntryStore store;

    /** The hashes of the files that the store has. */
    private final Set<String> stored = ConcurrentHashMap.newKeySet();

    private final Map<String, ClassLoader> loaders = new ConcurrentHashMap<>();

    /** Removes the files that no open call needs. */
    SavedLambdas(ShardCommits commits) {
        this.store = commits.store();
        store.withPrefix(KeyEntries.OPEN_CALLS)
                .forEach(entry ->
                        stored.add(OutboxCall.parse(entry.value()).fields().getClassFileSha256()));
        for (Entry file : store.withPrefix(KeyEntries.CLASS_FILES).toList())
            if (!stored.contains(KeyEntries.idIn(file.name()))) commits.removeLater(file.name());
    }

    /** Empty unless the body is a lambda or a method reference. */
    static Optional<Source> sourceOf(ShardRequest.InTurn request) {
        return request instanceof ShardRequest.Call call
                ? SOURCES.get(call.body().getClass())
                : Optional.empty();
    }

    private static String resourceOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    /** Call it within {@link ShardCommits#change}, before the store gets the send. */
    void add(Source source, Changes changes) {
        if (stored.add(source.sha256)) changes.put(KeyEntries.classFile(source.sha256), source.file.toByteArray());
    }

    /** The send with its class file, if that was saved. */
    Optional<ShardRequest.InTurn> withFile(OutboxCallProto send) {
        return Optional.ofNullable(store.get(KeyEntries.classFile(send.getClassFileSha256())))
                .map(file -> new ShardRequest.StoredSend(send.getKey(), send.toByteArray(), Optional.of(file)));
    }

    /** Decodes the request of a send at its receiver. */
    ShardRequest read(ShardRequest.StoredSend send, MobulaSession session) {
        OutboxCallProto fields = OutboxCall.parse(send.entry()).fields();
        ClassLoader present = StateStorage.of(session.runtime()).actorClasses(session);
        ClassLoader classes = send.classFile()
                .map(file -> loaders.computeIfAbsent(
                        fields.getClassFileSha256(), _ -> loader(present, fields.getLambdaClass(), file)))
                .orElse(present);
        return (ShardRequest) EntryValues.decode(fields.getRequest(), session, classes);
    }

    private static ClassLoader loader(ClassLoader present, String name, byte[] file) {
        ClassLoader actor = present instanceof CallerLoader both ? both.getParent() : present;
        try {
            actor = Class.forName(name, false, actor).getClassLoader();
        } catch (ClassNotFoundException _) {
            // The whole class comes from its saved file.
        }
        return new CallerLoader(actor, new ClassLoader("a saved send", present) {
            @Override
            public @Nullable InputStream getResourceAsStream(String resource) {
                return resource.equals(resourceOf(name))
                        ? new ByteArrayInputStream(file)
                        : present.getResourceAsStream(resource);
            }
        });
    }
}
