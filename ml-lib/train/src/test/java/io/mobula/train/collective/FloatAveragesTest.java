package io.mobula.train.collective;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.train.data.Batch;
import io.mobula.train.data.Dataset;
import java.util.List;
import org.junit.jupiter.api.Test;

class FloatAveragesTest {
    @Test
    void theMinimumOfFloatsIsTakenForEachElement() {
        List<float[]> results = Groups.run(Groups.Way.MEMORY, 3, member -> {
            Collective group = member.collective();
            float[] values = {group.rank(), -group.rank(), 7};
            group.allReduce(values, Op.MIN);
            return values;
        });
        for (float[] result : results) assertArrayEquals(new float[] {0, -2, 7}, result);
    }

    @Test
    void theAverageOfABatchWeighsEachRowOnceAndIgnoresARankWithoutRows() {
        for (List<Float> rows : List.of(List.of(1f, 2f, 4f, 9f), List.of(3f, 5f))) {
            List<Float> means = Groups.run(Groups.Way.MEMORY, 3, member -> {
                var mean = new float[1];
                for (Batch<Float> batch : Dataset.ofRows(rows).batches(member.collective(), 12)) {
                    // NaN on a rank without rows
                    mean[0] = batch.rows().stream().reduce(0f, Float::sum)
                            / batch.rows().size();
                    batch.average(mean);
                }
                return mean[0];
            });
            assertEquals(List.of(4f, 4f, 4f), means);
        }
    }
}
