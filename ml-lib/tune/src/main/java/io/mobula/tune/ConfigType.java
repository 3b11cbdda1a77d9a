package io.mobula.tune;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates configurations from their components, and reads these again. */
sealed interface ConfigType {
    Class<?> type();

    /** The names of the components. */
    List<String> names();

    /** Throws {@code IllegalArgumentException} if the configuration lacks the component. */
    Object component(Object config, int index);

    Object make(Object[] values);

    record OfRecord(Constructor<?> constructor, List<Field> fields) implements ConfigType {
        @Override
        public Class<?> type() {
            return constructor.getDeclaringClass();
        }

        @Override
        public List<String> names() {
            return fields.stream().map(Field::getName).toList();
        }

        @Override
        public Object component(Object record, int index) {
            try {
                Object value = fields.get(index).get(record);
                if (value != null) return value;
                throw new IllegalArgumentException(fields.get(index).getName() + " is null in " + record);
            } catch (IllegalAccessException e) {
                throw new IllegalArgumentException("Cannot read a component of " + type() + ": " + e, e);
            }
        }

        @Override
        public Object make(Object[] values) {
            try {
                return constructor.newInstance(values);
            } catch (InvocationTargetException e) {
                throw new IllegalArgumentException(
                        constructor.getDeclaringClass().getSimpleName()
                                + " throws an exception for values of its own search space, "
                                + List.of(values) + ": " + e.getCause()
                                + ". Restrict the domains, or accept these values in the constructor and handle them in the trial",
                        e.getCause());
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(
                        "Cannot create an object of " + constructor.getDeclaringClass() + ": " + e, e);
            }
        }
    }

    /** Configurations are maps with exactly these keys. */
    record OfMap(List<String> names) implements ConfigType {
        @Override
        public Class<?> type() {
            return Map.class;
        }

        @Override
        public Object component(Object config, int index) {
            var map = (Map<?, ?>) config;
            Object value = map.get(names.get(index));
            if (value != null && (index > 0 || map.keySet().equals(Set.copyOf(names)))) return value;
            throw new IllegalArgumentException(config + " must have a value for each of " + names + ", and no other");
        }

        @Override
        public Object make(Object[] values) {
            var config = new LinkedHashMap<String, Object>();
            for (int i = 0; i < values.length; i++) config.put(names.get(i), values[i]);
            return config;
        }
    }
}
