package io.mobula.api.util;

import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorFactory;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of equal actors that process many items. Use it when each actor holds something that is expensive to
 * create, such as a model or a connection.
 *
 * {@snippet :
 * try (ActorPool<Model> models = ActorPool.start(mobula, mobula.actor().cpus(1), 4, Model::load)) {
 *   for (String label : models.map(images, Model::label)) System.out.println(label);
 * }
 * }
 *
 * <p>The pool reads the next item only when an actor has room for it, so the items need not fit into memory together.
 * If an actor dies, the pool starts a new one and gives the items of the old one to others.
 *
 * <p>Delivery: at least once. An item whose actor died may have been processed already, and is processed again; three
 * attempts at most.
 *
 * <p>Failure: if an item fails, {@code next} throws the failure in place of the result. The iteration can continue
 * after it.
 *
 * <p>Thread safety: any thread may use the pool, but only one thread at a time may use the same iterator.
 *
 * @param <A> the class of the actors
 */
public final class ActorPool<A> implements AutoCloseable {
    /** One item that the actor processes, and one that is on its way to it. */
    private static final int DEFAULT_IN_FLIGHT = 2;

    /** One actor of the pool, and the number of its unfinished items. A new actor takes the place of a dead one. */
    static final class Member<A> {
        private ActorHandle<A> handle;
        private int open;

        private Member(ActorHandle<A> handle) {
            this.handle = handle;
        }
    }

    private final Mobula mobula;
    private final ActorBuilder options;
    private final ActorFactory<? extends A> factory;
    private final int inFlight;
    /** The actors of the pool. The list and the fields of its elements are guarded by the list's lock. */
    private final List<Member<A>> members;

    private ActorPool(
            Mobula mobula,
            ActorBuilder options,
            ActorFactory<? extends A> factory,
            int inFlight,
            List<Member<A>> members) {
        this.mobula = mobula;
        this.options = options;
        this.factory = factory;
        this.inFlight = inFlight;
        this.members = members;
    }

    /** Starts this many actors with these options and returns at once. The options must not contain a name. */
    public static <A> ActorPool<A> start(
            Mobula mobula, ActorBuilder options, int actors, ActorFactory<? extends A> factory) {
        if (actors < 1) throw new IllegalArgumentException("A pool needs at least one actor, not " + actors);
        var members = new ArrayList<Member<A>>(actors);
        try {
            for (int i = 0; i < actors; i++) members.add(new Member<>(options.start(factory)));
        } catch (RuntimeException refused) {
            members.forEach(member -> member.handle.kill());
            throw refused;
        }
        return new ActorPool<>(mobula, options, factory, DEFAULT_IN_FLIGHT, members);
    }

    /**
     * Uses the same actors, but sends each up to {@code itemsPerActor} items at a time: those it processes and those
     * that wait for it. Default 2.
     */
    public ActorPool<A> inFlight(int itemsPerActor) {
        if (itemsPerActor < 1)
            throw new IllegalArgumentException("An actor needs at least one item at a time, not " + itemsPerActor);
        return new ActorPool<>(mobula, options, factory, itemsPerActor, members);
    }

    /**
     * Processes the items and returns the results in the order of the items. Each call of {@code iterator} processes
     * them again.
     */
    public <T, R extends @Nullable Object> Iterable<R> map(
            Iterable<? extends T> items, PoolCall<? super A, ? super T, ? extends R> call) {
        return () -> pass(items.iterator(), call, PoolIterator.Order.OF_ITEMS);
    }

    /**
     * Processes the items and returns each result as soon as it is ready. Each call of {@code iterator} processes them
     * again.
     */
    public <T, R extends @Nullable Object> Iterable<R> mapUnordered(
            Iterable<? extends T> items, PoolCall<? super A, ? super T, ? extends R> call) {
        return () -> pass(items.iterator(), call, PoolIterator.Order.OF_RESULTS);
    }

    private <T, R extends @Nullable Object> Iterator<R> pass(
            Iterator<? extends T> items, PoolCall<? super A, ? super T, ? extends R> call, PoolIterator.Order order) {
        return new PoolIterator<A, T, R>(this, items, call, order);
    }

    Mobula mobula() {
        return mobula;
    }

    int room() {
        synchronized (members) {
            if (members.isEmpty())
                throw new IllegalStateException("The pool is closed. Finish the iteration before close()");
            return members.size() * inFlight;
        }
    }

    /** Chooses the actor with the fewest unfinished items, and counts one more for it. */
    Member<A> assign() {
        synchronized (members) {
            if (members.isEmpty())
                throw new IllegalStateException("The pool is closed. Finish the iteration before close()");
            Member<A> best = members.getFirst();
            for (Member<A> member : members) if (member.open < best.open) best = member;
            best.open++;
            return best;
        }
    }

    ActorHandle<A> handle(Member<A> member) {
        synchronized (members) {
            return member.handle;
        }
    }

    void itemEnded(Member<A> member) {
        synchronized (members) {
            member.open--;
        }
    }

    /** Starts a new actor, unless another thread has already replaced the dead one. */
    void replace(Member<A> member, ActorHandle<A> gone) {
        synchronized (members) {
            if (members.contains(member) && member.handle.equals(gone)) member.handle = options.start(factory);
        }
    }

    /** Ends each actor after the items that it has. */
    @Override
    public void close() {
        synchronized (members) {
            members.forEach(member -> member.handle.stop());
            members.clear();
        }
    }
}
