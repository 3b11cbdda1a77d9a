package io.mobula.data.vector;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;

import com.google.flatbuffers.FlatBufferBuilder;
import io.mobula.data.TableException;
import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.Buffers;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.apache.arrow.flatbuf.Buffer;
import org.apache.arrow.flatbuf.FieldNode;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.MessageHeader;
import org.apache.arrow.flatbuf.RecordBatch;
import org.apache.arrow.vector.BufferLayout;
import org.apache.arrow.vector.TypeLayout;
import org.apache.arrow.vector.ipc.message.IpcOption;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Converts batches of these columns to and from Arrow's streaming format, with one copy of each buffer. Arrow's own
 * writer would need vectors, a second copy and a flag of the JVM.
 */
public final class IpcBatches {
    /** A message begins with a mark and the length of its header. */
    private static final int PREFIX_BYTES = 8;

    private static final int ALIGNMENT = 8;
    private static final long MAX_BYTES = Integer.MAX_VALUE - 16;

    private final Schema schema;
    private final byte[] schemaMessage;

    public IpcBatches(List<ArrowType> columns) {
        schema = VectorTypes.schema(columns);
        schemaMessage = schema.serializeAsMessage();
    }

    /** The message that describes the columns. */
    public byte[] schema() {
        return schemaMessage.clone();
    }

    /** Returns a stream with the schema and this batch. */
    public byte[] write(ArrowArray batch) {
        var parts = new Parts();
        parts.addChildren(batch, schema.getFields());
        long bodyBytes = parts.buffers.stream().mapToLong(IpcBatches::padded).sum();
        MemorySegment header = MemorySegment.ofBuffer(header(batch.length(), parts, bodyBytes));
        long at = schemaMessage.length + PREFIX_BYTES + padded(header);
        if (at + bodyBytes > MAX_BYTES)
            throw new TableException(
                    TableException.Code.TABLE_BAD_VALUE,
                    "A batch of " + batch.length() + " rows has more than 2 GiB. Lower the size of the batches.");
        byte[] stream = new byte[(int) (at + bodyBytes)];
        ByteBuffer.wrap(stream)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(schemaMessage)
                .putInt(MessageSerializer.IPC_CONTINUATION_TOKEN)
                .putInt((int) padded(header))
                .put(header.toArray(JAVA_BYTE));
        for (MemorySegment buffer : parts.buffers) {
            MemorySegment.copy(buffer, JAVA_BYTE, 0, stream, (int) at, (int) buffer.byteSize());
            at += padded(buffer);
        }
        return stream;
    }

    private static long padded(MemorySegment bytes) {
        return Math.ceilDiv(bytes.byteSize(), ALIGNMENT) * ALIGNMENT;
    }

    /** FlatBuffers are written from their end. */
    private static ByteBuffer header(int rows, Parts parts, long bodyBytes) {
        var builder = new FlatBufferBuilder();
        RecordBatch.startNodesVector(builder, parts.nodes.size());
        for (Node node : parts.nodes.reversed()) FieldNode.createFieldNode(builder, node.rows, node.nulls);
        int nodes = builder.endVector();
        RecordBatch.startBuffersVector(builder, parts.buffers.size());
        long offset = bodyBytes;
        for (MemorySegment buffer : parts.buffers.reversed()) {
            offset -= padded(buffer);
            Buffer.createBuffer(builder, offset, buffer.byteSize());
        }
        int batch = RecordBatch.createRecordBatch(builder, rows, nodes, builder.endVector(), 0, 0);
        return MessageSerializer.serializeMessage(
                builder, MessageHeader.RecordBatch, batch, bodyBytes, IpcOption.DEFAULT);
    }

    private record Node(int rows, int nulls) {}

    /** The arrays and buffers of a batch, each array before its children. */
    private static final class Parts {
        private final List<Node> nodes = new ArrayList<>();
        private final List<MemorySegment> buffers = new ArrayList<>();

        void addChildren(ArrowArray parent, List<Field> fields) {
            for (int i = 0; i < fields.size(); i++) {
                ArrowArray array = parent.child(i);
                int nulls = VectorBatches.nullCount(array);
                nodes.add(new Node(array.length(), nulls));
                buffers.addAll(VectorBatches.buffersOf(array, fields.get(i), nulls));
                addChildren(array, fields.get(i).getChildren());
            }
        }
    }

    /** Returns the rows of a message as a struct array in these buffers. Its sender must have validated it. */
    public ArrowArray read(byte[] message, Buffers buffers) {
        MemorySegment all = MemorySegment.ofArray(message);
        int headerBytes = all.get(JAVA_INT_UNALIGNED, Integer.BYTES);
        var batch = new RecordBatch();
        Message.getRootAsMessage(ByteBuffer.wrap(message).slice(PREFIX_BYTES, headerBytes))
                .header(batch);
        List<ArrowArray> columns =
                new Reader(batch, all.asSlice((long) PREFIX_BYTES + headerBytes), buffers).arrays(schema.getFields());
        return ArrowArray.of(buffers, Math.toIntExact(batch.length()), new BitSet(), columns);
    }

    private static final class Reader {
        private final RecordBatch batch;
        private final MemorySegment body;
        private final Buffers target;
        private int nextNode;
        private int nextBuffer;

        Reader(RecordBatch batch, MemorySegment body, Buffers target) {
            this.batch = batch;
            this.body = body;
            this.target = target;
        }

        List<ArrowArray> arrays(List<Field> fields) {
            List<ArrowArray> arrays = new ArrayList<>();
            for (Field field : fields) arrays.add(array(field));
            return arrays;
        }

        private ArrowArray array(Field field) {
            FieldNode node = batch.nodes(nextNode++);
            int rows = Math.toIntExact(node.length());
            BitSet nulls = BitSet.valueOf(buffer().toArray(JAVA_BYTE)).get(0, rows);
            if (node.nullCount() == 0) nulls.clear();
            else nulls.flip(0, rows);
            List<BufferLayout> layouts =
                    TypeLayout.getTypeLayout(field.getType()).getBufferLayouts();
            long[] data = new long[layouts.size() - 1];
            for (int i = 0; i < data.length; i++) {
                MemorySegment bytes = buffer();
                // An empty array may lack its one offset.
                data[i] = target.copy(bytes.byteSize() == 0 ? MemorySegment.ofArray(new long[1]) : bytes);
            }
            return ArrowArray.of(target, rows, nulls, arrays(field.getChildren()), data);
        }

        private MemorySegment buffer() {
            Buffer place = batch.buffers(nextBuffer++);
            return body.asSlice(place.offset(), place.length());
        }
    }
}
