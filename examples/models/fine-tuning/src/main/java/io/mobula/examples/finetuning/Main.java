package io.mobula.examples.finetuning;

import ai.djl.nn.Block;
import ai.djl.nn.Parameter;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.training.evaluator.Accuracy;
import ai.djl.training.initializer.Initializer;
import ai.djl.training.loss.Loss;
import ai.djl.training.optimizer.Optimizer;
import ai.djl.training.tracker.Tracker;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.resource.Strategy;
import io.mobula.djl.Mean;
import io.mobula.djl.ModelState;
import io.mobula.djl.ParallelModel;
import io.mobula.examples.hub.Hub;
import io.mobula.train.Result;
import io.mobula.train.Trainer;
import io.mobula.train.Worker;
import io.mobula.train.data.Dataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Trains a new last layer on top of the frozen pretrained network, and then the whole network. */
public final class Main {
    private static final int BATCH = 64;
    private static final int STEPS_PER_EPOCH = 22;
    private static final int TRAINING_ROWS = STEPS_PER_EPOCH * BATCH; // the other 389 digits are for the test
    private static final int STAGES = 3; // the fourth would see these small images as one pixel
    static final int FROZEN_EPOCHS = 3;
    static final int EPOCHS = 7;
    /** Falls to zero at the last step. Larger steps would destroy the pretrained weights. */
    private static final Tracker FINE_RATE = step -> 0.002f * (1 - (float) step / (EPOCHS * STEPS_PER_EPOCH));

    record Epoch(int epoch, double loss, double accuracy) {}

    private Main() {}

    /** @param arguments optionally, the folder that contains {@code model.safetensors} */
    public static void main(String[] arguments) throws IOException {
        Path weights = arguments.length == 0 ? download() : Path.of(arguments[0], "model.safetensors");
        if (arguments.length > 1 || !Files.isRegularFile(weights)) {
            System.err.println("Usage: fine-tuning [FOLDER]\nFOLDER must contain a ResNet-18 as model.safetensors.");
            System.exit(2);
        }
        try (Mobula mobula = Mobula.connect()) {
            Result<ModelState> result = fineTune(mobula, trainer(), weights);
            List<Epoch> epochs = result.reports().stream()
                    .map(report -> report.first(Epoch.class))
                    .toList();
            System.out.printf(
                    "Accuracy on digits that the model was not trained on:%n"
                            + "  %5.1f %%  before fine-tuning, with only the last layer trained%n"
                            + "  %5.1f %%  after fine-tuning%n",
                    100 * epochs.get(FROZEN_EPOCHS - 1).accuracy(),
                    100 * epochs.getLast().accuracy());
        }
    }

    static Path download() {
        return Hub.file("timm/resnet18.a1_in1k", "model.safetensors");
    }

    static Trainer trainer() {
        return Trainer.workers(2).strategy(Strategy.SPREAD).retry(Retry.times(2));
    }

    static Result<ModelState> fineTune(Mobula mobula, Trainer trainer, Path weightsFile) throws IOException {
        ObjectRef<byte[]> weights = mobula.put(Files.readAllBytes(weightsFile)); // the nodes do not need the file
        List<Digit> digits = Digit.readAll();
        Dataset<Digit> training =
                stored(mobula, digits.subList(0, TRAINING_ROWS)).shuffled(1);
        Dataset<Digit> test = stored(mobula, digits.subList(TRAINING_ROWS, digits.size()));

        return trainer.fit(mobula, "fine-tuning", worker -> {
            try (ParallelModel model = build(worker, weights.get())) { // after a restart, with the last checkpoint
                Block backbone = model.model().getBlock().getChildren().valueAt(0);
                for (int epoch = worker.iteration(); epoch < EPOCHS; epoch++) {
                    backbone.freezeParameters(epoch < FROZEN_EPOCHS);
                    Mean loss = model.train(worker.batches(training, BATCH).epoch(epoch), Digit::encode);
                    Mean accuracy = model.evaluate(worker.batches(test, BATCH), Digit::encode, new Accuracy());
                    worker.report(new Epoch(epoch + 1, loss.value(), accuracy.value()), model.state());
                }
                return model.state();
            }
        });
    }

    private static Dataset<Digit> stored(Mobula mobula, List<Digit> rows) {
        return Dataset.ofRefs(mobula, List.of(mobula.put(List.copyOf(rows))));
    }

    private static ParallelModel build(Worker worker, byte[] weights) {
        Block head = Linear.builder().setUnits(Digit.CLASSES).build();
        head.setInitializer(Initializer.ZEROS, Parameter.Type.WEIGHT); // so the run needs no random numbers
        Tracker rate = step -> step <= FROZEN_EPOCHS * STEPS_PER_EPOCH ? 0.02f : FINE_RATE.getNewValue(step);
        return ParallelModel.on(worker)
                .loss(Loss.softmaxCrossEntropyLoss())
                .optimizer(Optimizer.adam().optLearningRateTracker(rate).build())
                .build(
                        model -> model.setBlock(new SequentialBlock()
                                .addAll(ResNet18.backbone(model.getNDManager(), weights, STAGES), head)),
                        Digit.INPUT);
    }
}
