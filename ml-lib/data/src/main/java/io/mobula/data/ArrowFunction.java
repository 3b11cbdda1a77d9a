package io.mobula.data;

import java.io.Serializable;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Computes the rows for one batch in Arrow's vectors, for {@link DataTable#mapArrow(Schema, int, ArrowFunction)}.
 *
 * {@snippet :
 * ArrowFunction twice = (in, out) -> {
 *     var ids = (BigIntVector) in.getVector("id");
 *     var doubled = (BigIntVector) out.getVector("twice");
 *     for (int row = 0; row < in.getRowCount(); row++) doubled.setSafe(row, 2 * ids.get(row));
 *     return in.getRowCount();
 * };
 * }
 */
@FunctionalInterface
public interface ArrowFunction extends Serializable {
    /**
     * Both batches are closed after the call, so keep none of their vectors.
     *
     * <p>To keep a column, move it with {@code makeTransferPair(target).transfer()}. A UUID is text here.
     *
     * @param in a copy of all columns of some rows
     * @param out an empty vector for each column of the result. A value that is not set is null
     * @return the number of rows in {@code out}
     */
    int apply(VectorSchemaRoot in, VectorSchemaRoot out) throws Exception;

    /** The same with the model of an actor. */
    @FunctionalInterface
    interface WithModel<M> extends Serializable {
        int apply(M model, VectorSchemaRoot in, VectorSchemaRoot out) throws Exception;
    }
}
