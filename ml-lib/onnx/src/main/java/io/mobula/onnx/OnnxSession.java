package io.mobula.onnx;

import ai.onnxruntime.NodeInfo;
import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxMap;
import ai.onnxruntime.OnnxSequence;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OnnxValue;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtProvider;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.SequenceInfo;
import ai.onnxruntime.TensorInfo;
import io.mobula.api.Gpus;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.Datatype;
import io.mobula.serve.infer.Tensor;
import io.mobula.serve.infer.TensorSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** A model in ONNX Runtime, which takes and gives the tensors of serving. Thread safety: any thread. */
final class OnnxSession implements AutoCloseable {
    private static final Map<OnnxJavaType, Datatype> TYPES = Map.ofEntries(
            Map.entry(OnnxJavaType.FLOAT, Datatype.FP32),
            Map.entry(OnnxJavaType.DOUBLE, Datatype.FP64),
            Map.entry(OnnxJavaType.FLOAT16, Datatype.FP16),
            Map.entry(OnnxJavaType.INT8, Datatype.INT8),
            Map.entry(OnnxJavaType.INT16, Datatype.INT16),
            Map.entry(OnnxJavaType.INT32, Datatype.INT32),
            Map.entry(OnnxJavaType.INT64, Datatype.INT64),
            Map.entry(OnnxJavaType.UINT8, Datatype.UINT8),
            Map.entry(OnnxJavaType.BOOL, Datatype.BOOL),
            Map.entry(OnnxJavaType.STRING, Datatype.BYTES));

    /**
     * An input or output that is a tensor.
     *
     * @param firstDimension the name of that dimension; empty if it has none
     */
    record Port(TensorSpec spec, OnnxJavaType type, String firstDimension) {}

    /** @param maps the outputs that have a map for each row, as the classifiers of scikit-learn do */
    record Outputs(List<Tensor> tensors, Map<String, List<Map<?, ?>>> maps) {}

    private final OrtEnvironment environment = OrtEnvironment.getEnvironment();
    private final OrtSession session;
    final List<Port> inputs = new ArrayList<>();
    final List<Port> outputs = new ArrayList<>();

    /** A run that is under way must end before the native session is freed. */
    private final ReentrantReadWriteLock closing = new ReentrantReadWriteLock();

    OnnxSession(Path file) throws IOException {
        try (var options = new OrtSession.SessionOptions()) {
            environment.setTelemetry(false);
            // Waiting threads would otherwise take the CPUs of other replicas.
            options.addConfigEntry("session.intra_op.allow_spinning", "0");
            useGpu(options, file);
            session = environment.createSession(file.toString(), options);
        } catch (OrtException failure) {
            throw new IOException(
                    "ONNX Runtime cannot read " + file.getFileName() + ": " + failure.getMessage(), failure);
        }
        try {
            for (NodeInfo input : session.getInputInfo().values()) inputs.add(port(input));
            for (NodeInfo output : session.getOutputInfo().values())
                if (!(output.getInfo() instanceof SequenceInfo sequence && sequence.sequenceOfMaps))
                    outputs.add(port(output));
        } catch (OrtException | IOException failure) {
            close();
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static void useGpu(OrtSession.SessionOptions options, Path file) throws IOException {
        Gpus gpus = Gpus.current();
        if (gpus.isEmpty()) return;
        if (!OrtEnvironment.getAvailableProviders().contains(OrtProvider.CUDA)) {
            LoggerFactory.getLogger(OnnxSession.class)
                    .warn(
                            "{} runs on the CPU, because this build of ONNX Runtime cannot use {}. Use onnxruntime_gpu",
                            file.getFileName(),
                            gpus);
            return;
        }
        try {
            options.addCUDA(gpus.numbers().getFirst());
        } catch (OrtException failure) {
            throw new IOException(
                    "ONNX Runtime cannot use " + gpus + ": " + failure.getMessage()
                            + ". Check the driver, CUDA and cuDNN on this node",
                    failure);
        }
    }

    private static Port port(NodeInfo node) throws IOException {
        // The Java API takes wider unsigned integers for signed ones.
        if (!(node.getInfo() instanceof TensorInfo tensor)
                || !TYPES.containsKey(tensor.type)
                || tensor.onnxType.name().matches(".*UINT(16|32|64)"))
            throw new IOException("The ready server does not support the type of " + node
                    + ". Serve the model with a class of your own");
        return new Port(
                TensorSpec.of(node.getName(), datatype(tensor), tensor.getShape()),
                tensor.type,
                Stream.of(tensor.getDimensionNames()).findFirst().orElse(""));
    }

    private static Datatype datatype(TensorInfo tensor) {
        return Objects.requireNonNull(TYPES.get(tensor.type));
    }

    /** @param tensors one for each input, in their order */
    Outputs run(List<Tensor> tensors) {
        var given = new LinkedHashMap<String, OnnxTensor>();
        closing.readLock().lock();
        try {
            for (int i = 0; i < inputs.size(); i++)
                given.put(
                        tensors.get(i).name(),
                        toOnnx(tensors.get(i), inputs.get(i).type()));
            try (OrtSession.Result result = session.run(given)) {
                return read(result);
            }
        } catch (OrtException failure) {
            String message = "ONNX Runtime has refused the input: " + failure.getMessage();
            if (failure.getCode() == OrtException.OrtErrorCode.ORT_INVALID_ARGUMENT) throw new BadRequest(message);
            throw new IllegalStateException(message, failure);
        } finally {
            closing.readLock().unlock();
            given.values().forEach(OnnxTensor::close);
        }
    }

    private OnnxTensor toOnnx(Tensor tensor, OnnxJavaType type) throws OrtException {
        if (type == OnnxJavaType.STRING)
            return OnnxTensor.createTensor(environment, tensor.strings().toArray(String[]::new), tensor.shape());
        ByteBuffer bytes = ByteBuffer.allocateDirect(tensor.sizeBytes()).order(ByteOrder.LITTLE_ENDIAN);
        return OnnxTensor.createTensor(environment, bytes.put(tensor.buffer()).flip(), tensor.shape(), type);
    }

    private static Outputs read(OrtSession.Result result) throws OrtException {
        var all = new Outputs(new ArrayList<>(), new LinkedHashMap<>());
        for (Map.Entry<String, OnnxValue> output : result) {
            if (output.getValue() instanceof OnnxTensor tensor) {
                all.tensors().add(fromOnnx(output.getKey(), tensor));
                continue;
            }
            List<? extends OnnxValue> rows = ((OnnxSequence) output.getValue()).getValue();
            var maps = new ArrayList<Map<?, ?>>();
            try {
                for (OnnxValue row : rows) maps.add(new TreeMap<>(((OnnxMap) row).getValue()));
            } finally {
                rows.forEach(OnnxValue::close);
            }
            all.maps().put(output.getKey(), maps);
        }
        return all;
    }

    private static Tensor fromOnnx(String name, OnnxTensor tensor) throws OrtException {
        TensorInfo info = tensor.getInfo();
        if (info.type == OnnxJavaType.STRING)
            return Tensor.strings(
                    name, info.getShape(), strings(tensor.getValue()).toList());
        var bytes = new byte[Math.toIntExact(info.getNumElements() * info.type.size)];
        if (bytes.length > 0) tensor.getByteBuffer().get(bytes);
        return Tensor.of(name, datatype(info), info.getShape(), bytes);
    }

    private static Stream<String> strings(Object nested) {
        return nested instanceof Object[] parts
                ? Stream.of(parts).flatMap(OnnxSession::strings)
                : Stream.of((String) nested);
    }

    @Override
    public void close() {
        closing.writeLock().lock();
        try {
            session.close();
        } catch (OrtException failure) {
            throw new IllegalStateException("ONNX Runtime could not close the model", failure);
        } finally {
            closing.writeLock().unlock();
        }
    }
}
