package io.mobula.onnx;

import io.mobula.serve.spi.ModelFormat;
import io.mobula.serve.spi.OpenModel;
import io.mobula.train.feature.FeatureEncoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves a folder with {@code model.onnx}, or with one other file that ends in {@code .onnx}. */
public final class OnnxFormat implements ModelFormat {
    @Override
    public boolean isIn(Path folder) throws IOException {
        return !candidates(folder).isEmpty();
    }

    @Override
    public OpenModel<?> open(Path folder) throws IOException {
        List<Path> files = candidates(folder);
        if (files.size() != 1)
            throw new IOException("It has " + files.size() + " ONNX files. Call the one to serve model.onnx");
        Optional<FeatureEncoder> encoder = Files.exists(folder.resolve(FeatureEncoder.FILE))
                ? Optional.of(FeatureEncoder.load(folder))
                : Optional.empty();
        var session = new OnnxSession(files.getFirst());
        try {
            return new OnnxModel(session, encoder);
        } catch (RuntimeException unfit) {
            session.close();
            throw unfit;
        }
    }

    private static List<Path> candidates(Path folder) throws IOException {
        Path usual = folder.resolve("model.onnx");
        if (Files.exists(usual)) return List.of(usual);
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".onnx") && Files.isRegularFile(file))
                    .toList();
        }
    }
}
