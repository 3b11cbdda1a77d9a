package io.mobula.wire.value;

import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Chooses forms for values that a later version of the program reads, such as checkpoints.
 *
 * <p>Records are written with the names of their components, and {@code Serializable} objects by Java serialization,
 * so both may change. Unmodifiable collections and views become mutable ones. An object that occurs twice is written
 * twice.
 */
final class ArchiveForms extends ProgramForms {
    private final Form serialized;

    ArchiveForms(ClassLoader program) {
        super(program);
        serialized = new SerializedGraphForm(program);
    }

    @Override
    boolean keepsIdentity() {
        return false;
    }

    @Override
    Form of(Class<?> type) {
        if (KeptOrder.class.isAssignableFrom(type)) return mutable(type);
        if (type.isRecord()) return NamedRecordForm.INSTANCE;
        if (type.isArray() || Enum.class.isAssignableFrom(type)) return Form.of(type);
        if (Forms.isJdk(type) && isCollection(type) && !EnumSet.class.isAssignableFrom(type))
            return Modifier.isPublic(type.getModifiers()) ? Form.of(type) : mutable(type);
        if (Forms.isSimple(type)) return Form.of(type);
        return Serializable.class.isAssignableFrom(type) ? serialized : super.of(type);
    }

    private static boolean isCollection(Class<?> type) {
        return List.class.isAssignableFrom(type)
                || Set.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
    }

    private static Form mutable(Class<?> type) {
        if (SortedMap.class.isAssignableFrom(type)) return CollectionForms.TREE_MAP;
        if (SortedSet.class.isAssignableFrom(type)) return CollectionForms.TREE_SET;
        if (Map.class.isAssignableFrom(type)) return CollectionForms.LINKED_HASH_MAP;
        return Set.class.isAssignableFrom(type) ? CollectionForms.LINKED_HASH_SET : CollectionForms.ARRAY_LIST;
    }
}
