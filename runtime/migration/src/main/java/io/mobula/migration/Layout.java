package io.mobula.migration;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** How an earlier release wrote some fields of a record, one after the other. */
interface Layout {
    /**
     * One kind of a record that had several.
     *
     * @param mark the number that preceded its fields
     * @param field the number of today's variant
     */
    record Variant(int mark, int field, Form form) {}

    void read(WireReader in, Fields into);

    default Fields read(WireReader in) {
        var fields = new Fields();
        read(in, fields);
        return fields;
    }

    /**
     * This layout for a whole record in which one fact was disguised as another.
     *
     * @param reveal turns the fields as they were written into today's
     */
    default Layout disguised(UnaryOperator<Fields> reveal) {
        return (in, into) -> into.addAll(reveal.apply(read(in)));
    }

    static Layout of(Layout... parts) {
        return (in, into) -> {
            for (Layout part : parts) part.read(in, into);
        };
    }

    static Layout field(int field, Form form) {
        return (in, into) -> into.addValue(field, form.read(in));
    }

    static Layout number(int field) {
        return field(field, Form.NUMBER);
    }

    static Layout text(int field) {
        return field(field, Form.TEXT);
    }

    /** The number of items, and then each. An optional value was written in the same way. */
    static Layout list(int field, Form item) {
        return (in, into) -> {
            for (int left = in.smallVarint(); left > 0; left--) into.addValue(field, item.read(in));
        };
    }

    /** A map whose keys are texts. */
    static Layout map(int field, Form value) {
        return list(field, Form.message(text(1), field(2, value)));
    }

    /** Parts at the end of a record, which may be missing. */
    static Layout ifMore(Layout... parts) {
        Layout all = of(parts);
        return (in, into) -> {
            if (in.hasMore()) all.read(in, into);
        };
    }

    /** A mark, and then the fields of the variant that has it. */
    static Layout oneOf(Variant... variants) {
        return (in, into) -> {
            long mark = in.varint();
            Variant found = Stream.of(variants)
                    .filter(variant -> variant.mark == mark)
                    .findFirst()
                    .orElseThrow(() -> new UnreadableRecord("it is of the unknown kind " + mark));
            into.addValue(found.field, found.form.read(in));
        };
    }
}
