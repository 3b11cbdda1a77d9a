package io.mobula.train.checkpoint;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ModelShapeTest {
    private static final class Layer {
        @SuppressWarnings("UnusedVariable") // read by reflection
        final float[][] weights;

        final List<Object> neighbours = new ArrayList<>();

        Layer(int width) {
            weights = new float[2][width];
            neighbours.add(this);
        }
    }

    record Net(List<Layer> layers, Map<String, double[]> momentum, List<Double> losses) {
        static Net of(int... widths) {
            return new Net(Arrays.stream(widths).mapToObj(Layer::new).toList(), Map.of(), List.of(1.0));
        }
    }

    private static String difference(Object fresh, Object saved) {
        String message = assertThrows(CheckpointException.class, () -> ModelShape.check(fresh, saved))
                .getMessage();
        return message.substring(message.indexOf(": ") + 2, message.indexOf(" in this program"));
    }

    @Test
    void namesTheFirstArrayThatDiffers() {
        assertEquals(
                "Net.layers[1].weights[0] is a float[8] in the checkpoint, but a float[16]",
                difference(Net.of(4, 16), Net.of(4, 8)));
        assertEquals(
                "Net.layers[1].weights[0] is absent in the checkpoint, but a float[8]",
                difference(Net.of(4, 8), Net.of(4)));
        assertEquals("Net.layers[1] is present in the checkpoint, but absent", difference(Net.of(4), Net.of(4, 8)));
        assertEquals(
                "double[] is a double[3] in the checkpoint, but a double[2]", difference(new double[2], new double[3]));
    }

    @Test
    void acceptsPartsThatGrowDuringTheTraining() {
        var trained = new Net(Net.of(4, 8).layers, Map.of("first", new double[4]), List.of(1.0, 0.5, 0.25));
        assertDoesNotThrow(() -> ModelShape.check(Net.of(4, 8), trained));
    }

    @Test
    void looksIntoOptionalsAndNamesAValueThatIsNoArray() {
        assertEquals(
                "Optional is a float[3] in the checkpoint, but a float[2]",
                difference(Optional.of(new float[2]), Optional.of(new float[3])));
        assertEquals(
                "Optional is a String in the checkpoint, but a float[2]",
                difference(Optional.of(new float[2]), Optional.of("text")));
    }

    @Test
    void acceptsWeightsThatTheFreshModelHasNotAllocatedYet() {
        assertDoesNotThrow(
                () -> ModelShape.check(new Object[] {null, new float[0]}, new Object[] {new float[4], new float[4]}));
    }

    @Test
    void acceptsAddedPartsWithoutWeightsEvenIfTheyContainThemselves() {
        Object[] cycle = new Object[2];
        cycle[0] = cycle;
        assertDoesNotThrow(() -> ModelShape.check(List.of(new float[2]), List.of(new float[2], cycle)));
    }

    @Test
    void aVeryLongChainDoesNotOverflowTheStack() {
        Supplier<Object> chain = () -> Stream.<Object>iterate("end", next -> new Object[] {next})
                .skip(50_000)
                .findFirst()
                .orElseThrow();
        assertDoesNotThrow(() -> ModelShape.check(List.of(chain.get()), List.of(chain.get(), chain.get())));
    }
}
