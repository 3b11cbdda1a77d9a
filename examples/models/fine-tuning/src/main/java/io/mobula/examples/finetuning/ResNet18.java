package io.mobula.examples.finetuning;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Block;
import ai.djl.nn.Blocks;
import ai.djl.nn.ParallelBlock;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.norm.BatchNorm;
import ai.djl.nn.pooling.Pool;
import java.util.List;
import java.util.Map;

/**
 * Builds a ResNet-18 from pretrained weights with the names that timm and torchvision use.
 *
 * <p>Source: He, Zhang, Ren and Sun, "Deep residual learning for image recognition", 2015.
 */
final class ResNet18 {
    private final NDList weights;

    private ResNet18(NDList weights) {
        this.weights = weights;
    }

    /**
     * The network without its last layer: it turns each image into features.
     *
     * @param stages how many of the four stages to keep. Each further one sees larger parts of an image
     */
    static Block backbone(NDManager manager, byte[] safetensors, int stages) {
        return new ResNet18(NDList.decode(manager, safetensors)).layers(stages);
    }

    private Block layers(int stages) {
        var layers = new SequentialBlock()
                .addAll(convolution("conv1", 2), norm("bn1"), Activation.reluBlock())
                .add(Pool.maxPool2dBlock(new Shape(3, 3), new Shape(2, 2), new Shape(1, 1)));
        for (int stage = 1; stage <= stages; stage++) {
            layers.add(residual("layer" + stage + ".0.", stage == 1 ? 1 : 2));
            layers.add(residual("layer" + stage + ".1.", 1));
        }
        return layers.addSingleton(images -> images.mean(new int[] {3}).mean(new int[] {2}));
    }

    private Block residual(String prefix, int stride) {
        Block branch = new SequentialBlock()
                .addAll(convolution(prefix + "conv1", stride), norm(prefix + "bn1"), Activation.reluBlock())
                .addAll(convolution(prefix + "conv2", 1), norm(prefix + "bn2"));
        Block shortcut = stride == 1
                ? Blocks.identityBlock()
                : new SequentialBlock()
                        .addAll(convolution(prefix + "downsample.0", stride), norm(prefix + "downsample.1"));
        return new ParallelBlock(
                both -> new NDList(Activation.relu(
                        both.getFirst().head().add(both.getLast().head()))),
                List.of(branch, shortcut));
    }

    private Block convolution(String name, int stride) {
        Shape shape = weight(name + ".weight").getShape(); // filters, channels, height, width
        Block layer = Conv2d.builder()
                .setFilters((int) shape.get(0))
                .setKernelShape(shape.slice(2))
                .optStride(new Shape(stride, stride))
                .optPadding(new Shape(shape.get(2) / 2, shape.get(3) / 2))
                .optBias(false)
                .build();
        return load(layer, name, Map.of("weight", "weight"));
    }

    private Block norm(String name) {
        return load(
                BatchNorm.builder().build(),
                name,
                Map.of("gamma", "weight", "beta", "bias", "runningMean", "running_mean", "runningVar", "running_var"));
    }

    /** @param namesInFile the name in the file for each of DJL's names */
    private Block load(Block layer, String name, Map<String, String> namesInFile) {
        namesInFile.forEach((own, inFile) -> layer.getParameters().get(own).setArray(weight(name + "." + inFile)));
        return layer;
    }

    private NDArray weight(String name) {
        NDArray found = weights.get(name);
        if (found == null)
            throw new IllegalArgumentException("The weights are not those of a ResNet-18: they lack " + name);
        return found;
    }
}
