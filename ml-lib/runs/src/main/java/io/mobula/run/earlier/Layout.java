package io.mobula.run.earlier;

import io.mobula.run.record.UnreadableRecord;
import io.mobula.run.record.WireReader;
import io.mobula.run.record.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How an earlier release wrote some fields of a record, one after the other.
 *
 * @param fields the numbers of today's fields that it covers
 */
record Layout(List<Integer> fields, BiConsumer<WireReader, Fields> reader, BiConsumer<Fields, WireWriter> writer) {
    /**
     * One kind of a record that had several.
     *
     * @param mark the number that preceded its fields
     * @param field the number of today's variant
     */
    record Variant(int mark, int field, Form form) {}

    static Layout of(Layout... parts) {
        return new Layout(
                Stream.of(parts).flatMap(part -> part.fields.stream()).toList(),
                (in, fields) -> {
                    for (Layout part : parts) part.reader.accept(in, fields);
                },
                (fields, out) -> {
                    for (Layout part : parts) part.write(fields, out);
                });
    }

    static Layout field(int field, Form form) {
        return new Layout(
                List.of(field),
                (in, fields) -> fields.addValue(field, form.read(in)),
                (fields, out) -> form.write(fields.value(field), out));
    }

    static Layout number(int field) {
        return field(field, Form.NUMBER);
    }

    static Layout text(int field) {
        return field(field, Form.TEXT);
    }

    /** The number of items, and then each. An optional value was written in the same way. */
    static Layout list(int field, Form item) {
        return new Layout(
                List.of(field),
                (in, fields) -> {
                    for (int left = in.smallVarint(); left > 0; left--) fields.addValue(field, item.read(in));
                },
                (fields, out) -> {
                    out.varint(fields.all(field).size());
                    fields.all(field).forEach(value -> item.write(value, out));
                });
    }

    /** A map whose keys are texts. */
    static Layout map(int field, Form value) {
        return list(field, Form.message(text(1), field(2, value)));
    }

    /** Parts at the end of a record, which the first releases did not have. They are written if one has a value. */
    static Layout ifMore(Layout... parts) {
        Layout all = of(parts);
        return new Layout(
                all.fields,
                (in, fields) -> {
                    if (in.hasMore()) all.reader.accept(in, fields);
                },
                (fields, out) -> {
                    if (all.fields.stream().anyMatch(fields::has)) all.write(fields, out);
                });
    }

    /** A mark, and then the fields of the variant that has it. */
    static Layout oneOf(Variant... variants) {
        var numbers = new ArrayList<Integer>();
        for (Variant variant : variants) numbers.add(variant.field);
        return new Layout(
                numbers,
                (in, fields) -> {
                    long mark = in.varint();
                    Variant found = Stream.of(variants)
                            .filter(variant -> variant.mark == mark)
                            .findFirst()
                            .orElseThrow(() -> new UnreadableRecord("it is of the unknown kind " + mark));
                    fields.addValue(found.field, found.form.read(in));
                },
                (fields, out) -> {
                    Variant found = Stream.of(variants)
                            .filter(variant -> fields.has(variant.field))
                            .findFirst()
                            .orElseThrow(() -> new UnreadableRecord("it is of a kind that earlier releases lack"));
                    out.varint(found.mark);
                    found.form.write(fields.value(found.field), out);
                });
    }

    /**
     * This layout for a whole record in which one fact was disguised as another.
     *
     * @param reveal turns the fields as they were written into today's
     * @param disguise does the opposite
     */
    Layout disguised(UnaryOperator<Fields> reveal, UnaryOperator<Fields> disguise) {
        return new Layout(
                fields,
                (in, into) -> into.addAll(reveal.apply(read(in))),
                (today, out) -> write(disguise.apply(new Fields().addAll(today)), out));
    }

    Fields read(WireReader in) {
        var read = new Fields();
        reader.accept(in, read);
        return read;
    }

    void write(Fields from, WireWriter out) {
        writer.accept(from, out);
    }
}
