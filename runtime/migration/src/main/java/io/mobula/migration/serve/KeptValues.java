package io.mobula.migration.serve;

import io.mobula.api.Mobula;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The first releases stored the value of a captured ref within a deployment's blueprints, as a {@code Blueprint.Kept}. */
public final class KeptValues {
    private KeptValues() {}

    /** Returns a copy of a record of the blueprints, in which each kept value is a ref again. */
    public static Object withRefs(Record stored, Mobula mobula) {
        String name = stored.getClass().getName().substring(Components.PACKAGE.length());
        var values = new HashMap<String, @Nullable Object>();
        for (RecordComponent part : stored.getClass().getRecordComponents()) {
            Object value = Components.of(stored, part.getName());
            values.put(
                    part.getName(),
                    switch (part.getName()) {
                        case "factory", "body" -> withRefs((Record) value, mobula);
                        case "routes" ->
                            ((List<?>) value)
                                    .stream()
                                            .map(route -> withRefs((Record) route, mobula))
                                            .toList();
                        case "captured" ->
                            ((List<?>) value)
                                    .stream()
                                            .map(one -> isKept(one) ? mobula.put(Components.of(one, "value")) : one)
                                            .toList();
                        default -> value;
                    });
        }
        return new Components(stored.getClass().getClassLoader(), values).make(name);
    }

    private static boolean isKept(@Nullable Object value) {
        return value != null && value.getClass().getName().equals(Components.PACKAGE + "Blueprint$Kept");
    }
}
