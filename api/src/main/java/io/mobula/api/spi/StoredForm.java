package io.mobula.api.spi;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Components with which one of Mobula's own records was stored, and which it does not have today. The value codec asks for these forms only when stored bytes do not fit their record.
 *
 * @param className the binary name of the record
 * @param reader makes today's value from the stored components, which it gets by their names
 */
public record StoredForm(
        String className, List<Component> components, Function<Map<String, @Nullable Object>, Object> reader) {
    /** @param typeName as {@link Class#getName} gives it. The class need not exist */
    public record Component(String name, String typeName) {}
}
