package io.mobula.session.state;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the values that an actor keeps in its own fields. */
final class ActorFields {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            var fields = new ArrayList<Field>();
            for (Class<?> each = type; each != null; each = each.getSuperclass())
                for (Field field : each.getDeclaredFields())
                    if (!field.getType().isPrimitive()
                            && !Modifier.isStatic(field.getModifiers())
                            && field.trySetAccessible()) fields.add(field);
            return fields;
        }
    };

    private ActorFields() {}

    @SuppressWarnings("ReferenceEquality") // only the object itself can change the map
    static Optional<Field> holding(Object actor, Object value) {
        try {
            for (Field field : FIELDS.get(actor.getClass())) if (field.get(actor) == value) return Optional.of(field);
            return Optional.empty();
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
