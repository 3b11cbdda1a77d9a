package io.mobula.python.remote;

import io.mobula.api.GroupBuilder;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Ready;
import io.mobula.api.Task;
import io.mobula.api.TaskBuilder;
import io.mobula.api.error.MobulaException;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SharedMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the messages for whose answers Python waits. An answer is written later, on a thread of its own. */
record Questions(Peer peer) {
    /** A wait without a limit may run its task on the waiting thread, which Ctrl-C interrupts. */
    static final Duration FOR_EVER = Duration.ofDays(36_500);

    private static final Duration FAILURE_CHECK_PAUSE = Duration.ofMillis(200);
    private static final int REFS_PER_PAUSE = 10_000;
    private static final int REFS_PER_WAKE_UP = 64;

    Peer.Answer read(Message question, Peer.Scope scope) {
        HeldObjects held = peer.held;
        return switch (question.kind) {
            case ROOM -> answer -> held.writeRoom(question.number(), answer);
            case PUT -> put(held.readValue(question), scope.session());
            case BEGIN_PUT -> answer -> held.writeOpenObject(question.number(), scope.session(), answer);
            case END_PUT -> seal(held.read(question));
            case GET -> get(limit(question), question.list(() -> held.read(question)));
            case WAIT ->
                await(
                        limit(question),
                        (int) question.number(),
                        question.flag(),
                        question.list(() -> held.peek(question.number())));
            case NEXT -> next(held.read(question));
            case START, FIND, DESCRIBE, KILL, OWN_HANDLE -> new ActorQuestions(peer, scope).read(question);
            case DEFINE_KEYS, LIST_KEYS, NEXT_KEYS, REMOVE_KEYS, CALL_KEY, DELETE_KEY, EXIT_KEY, SET_TIMER ->
                new KeyQuestions(held, scope).read(question);
            case RESERVE -> reserve(question.json(), held.readValue(question), scope.session());
            case UNRESERVE -> unreserve(held.read(question));
            case NODES -> answer -> answer.add(nodes(scope.session()));
            case CONTEXT -> answer -> answer.add(context(scope));
            case AWAIT_OUTPUT -> _ -> Providers.get().awaitOutput(scope.session());
            case SYNC -> _ -> {};
            default -> throw new IllegalStateException(question.kind + " is no question");
        };
    }

    private static Duration limit(Message question) {
        long nanos = question.number();
        return nanos < 0 ? FOR_EVER : Duration.ofNanos(nanos);
    }

    private Peer.Answer put(Pickled value, Mobula session) {
        return answer -> answer.add(peer.held.add(session.put(value)));
    }

    private Peer.Answer seal(SharedMemory.OpenObject object) {
        ObjectRef<?> ref = object.seal(Pickled.withoutRefs(object.place()));
        return answer -> answer.add(peer.held.add(ref));
    }

    private Peer.Answer get(Duration limit, List<ObjectRef<Pickled>> refs) {
        long endNanos = System.nanoTime() + limit.toNanos();
        return answer -> {
            var values = new ArrayList<Pickled>(refs.size());
            for (ObjectRef<Pickled> ref : refs) {
                if (values.size() + 1 < refs.size() && ref.state() == Future.State.RUNNING)
                    awaitFirst(refs.subList(values.size(), refs.size()), endNanos);
                values.add(ref.get(Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()))));
            }
            values.forEach(value -> peer.held.writeValue(value, answer));
        };
    }

    /** Waits for the first ref, and in a long list for more. Throws if any ref fails meanwhile, because the first task may wait for that one for ever. */
    private void awaitFirst(List<ObjectRef<Pickled>> refs, long endNanos) {
        Mobula session = peer.scope.session();
        Duration pause = FAILURE_CHECK_PAUSE.multipliedBy(1 + refs.size() / REFS_PER_PAUSE);
        List<ObjectRef<Pickled>> first = refs.subList(0, refs.size() > REFS_PER_WAKE_UP ? REFS_PER_WAKE_UP : 1);
        while (endNanos - System.nanoTime() > pause.toNanos()
                && session.await(first, first.size(), pause).ready().size() < first.size()) {
            session.getAll(session.await(refs, refs.size(), Duration.ZERO).ready().stream()
                    .filter(ref -> ref.state() != Future.State.SUCCESS)
                    .toList());
        }
    }

    /** Answers with the positions of the ready refs. A task that could not be submitted has ended. */
    private Peer.Answer await(Duration limit, int count, boolean fetches, List<Object> refs) {
        return answer -> {
            var open = new ArrayList<ObjectRef<?>>();
            for (int position = 0; position < refs.size(); position++) {
                if (refs.get(position) instanceof ObjectRef<?> ref) open.add(ref);
                else answer.add(position);
            }
            int missing = count - (refs.size() - open.size());
            if (missing <= 0) return;
            Ready<Object> found = peer.scope.session().await(open, missing, limit);
            int next = 0; // the ready refs keep their order
            for (ObjectRef<?> ref : found.ready()) {
                while (!ref.equals(refs.get(next))) next++;
                answer.add(next++);
            }
            if (fetches)
                found.ready().forEach(ref -> {
                    var _ = ref.toCompletableFuture();
                });
        };
    }

    /** Answers with nothing at the end. A failure becomes a last element. */
    private Peer.Answer next(ObjectStream<Pickled> stream) {
        return answer -> {
            try {
                Iterator<ObjectRef<Pickled>> refs = stream.refs().iterator();
                if (refs.hasNext()) answer.add(peer.held.add(refs.next())).add(false);
            } catch (MobulaException failure) {
                answer.add(peer.held.add(failure)).add(true);
            }
        };
    }

    /** A task waits for the group, so that Python has refs for it at once: to the group, and to the value that tells of it. */
    private Peer.Answer reserve(JsonNode wanted, Pickled ready, Mobula session) {
        List<Resources> bundles =
                wanted.path("bundles").valueStream().map(Options::resources).toList();
        Strategy strategy = Strategy.valueOf(wanted.path("strategy").asString());
        TaskBuilder light = session.task().name("placement_group").cpus(0);
        return answer -> {
            ObjectRef<PlacementGroup> group = light.submit(new Reserve(bundles, strategy));
            answer.add(peer.held.add(group))
                    .add(peer.held.add(light.after(group).submit(new Constant(ready))));
        };
    }

    private record Reserve(List<Resources> bundles, Strategy strategy) implements Task<PlacementGroup> {
        @Override
        public PlacementGroup call() {
            GroupBuilder group = Mobula.current().group().strategy(strategy);
            for (Resources bundle : bundles) group = group.bundle(bundle);
            return group.reserve(FOR_EVER);
        }
    }

    private record Constant(Pickled value) implements Task<Pickled> {
        @Override
        public Pickled call() {
            return value;
        }
    }

    /** A group that still waits is closed when it is reserved. A cancel could lose it just then. */
    private static Peer.Answer unreserve(ObjectRef<PlacementGroup> group) {
        return _ -> {
            if (group.state() == Future.State.SUCCESS) group.get().close();
            else {
                var _ = group.toCompletableFuture().thenAcceptAsync(PlacementGroup::close);
            }
        };
    }

    private static String nodes(Mobula session) {
        return JsonMapper.shared()
                .writeValueAsString(session.cluster().nodes().stream()
                        .map(node -> List.of(
                                node.name(), node.address(), node.capacity().amounts()))
                        .toList());
    }

    private static String context(Peer.Scope scope) {
        var facts = new HashMap<String, Object>();
        scope.task().ifPresent(task -> facts.putAll(Map.of("task", task.id(), "node", task.node())));
        scope.actor().ifPresent(actor -> facts.putAll(Map.of("actor", actor.id(), "restarts", actor.restarts())));
        return JsonMapper.shared().writeValueAsString(facts);
    }
}
