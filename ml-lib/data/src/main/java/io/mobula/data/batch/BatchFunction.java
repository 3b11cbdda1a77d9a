package io.mobula.data.batch;

import io.mobula.api.Fn;
import io.mobula.data.Actors;
import io.mobula.data.TableException;
import java.io.Serializable;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A user's function, applied to a batch. Functions of single rows run only as their results are taken. */
public sealed interface BatchFunction<A> extends Serializable {
    /** @param model the object of the actor, if the step has a pool */
    Iterator<? extends @Nullable Object> apply(Optional<Object> model, List<A> batch) throws Exception;

    /** Carries a checked exception of a user's function through an iterator. */
    final class Thrown extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Thrown(Exception cause) {
            super(cause);
        }
    }

    record EachRow<A>(Fn<? super A, ? extends @Nullable Object> function) implements BatchFunction<A> {
        @Override
        public Iterator<@Nullable Object> apply(Optional<Object> model, List<A> batch) {
            return new Iterator<@Nullable Object>() {
                private int row;

                @Override
                public boolean hasNext() {
                    return row < batch.size();
                }

                @Override
                public @Nullable Object next() {
                    if (!hasNext()) throw new NoSuchElementException();
                    try {
                        return function.apply(batch.get(row++));
                    } catch (Exception e) {
                        throw new Thrown(e);
                    }
                }
            };
        }
    }

    record Flat<A>(Fn<? super A, ? extends Iterable<?>> function) implements BatchFunction<A> {
        @Override
        public Iterator<@Nullable Object> apply(Optional<Object> model, List<A> batch) {
            Iterator<@Nullable Object> groups = new EachRow<A>(function).apply(model, batch);
            return new Iterator<@Nullable Object>() {
                private Iterator<?> group = Collections.emptyIterator();

                @Override
                public boolean hasNext() {
                    while (!group.hasNext() && groups.hasNext()) group = rows((Iterable<?>) groups.next());
                    return group.hasNext();
                }

                @Override
                public @Nullable Object next() {
                    if (!hasNext()) throw new NoSuchElementException();
                    return group.next();
                }
            };
        }
    }

    record Whole<A>(Fn<? super List<A>, ? extends List<?>> function) implements BatchFunction<A> {
        @Override
        public Iterator<?> apply(Optional<Object> model, List<A> batch) throws Exception {
            return rows(function.apply(batch));
        }
    }

    record WithModel<M, A>(Actors.Function<M, A, ?> function) implements BatchFunction<A> {
        @Override
        @SuppressWarnings("unchecked") // the factory of the step's pool has made it
        public Iterator<?> apply(Optional<Object> model, List<A> batch) throws Exception {
            return rows(function.apply((M) model.orElseThrow(), batch));
        }
    }

    private static Iterator<?> rows(@Nullable Iterable<?> result) {
        if (result != null) return result.iterator();
        throw new TableException(
                TableException.Code.TABLE_BAD_VALUE, "A function has returned null. Return an empty list for no rows.");
    }
}
