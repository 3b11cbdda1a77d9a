package io.mobula.tune;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A node in the tree of a {@link SearchSpace}: a component, a record or a sealed type. It creates a value from random coordinates or from a position in the grid. */
sealed interface SpaceNode {
    /** The number of coordinates that this node needs. It includes those of all variants, so that a coordinate always belongs to the same component. */
    int dimensions();

    /**
     * Creates a value from coordinates.
     *
     * @param from the index of this node's first coordinate
     */
    Object at(double[] unit, int from);

    /** The number of points in the grid of this node. */
    long gridSize();

    /**
     * Creates a value from a position in the grid.
     *
     * @param index the position, from 0
     */
    Object gridAt(long index);

    /** Checks a coordinate, and moves 1 into the range that domains accept. */
    private static double coordinate(double given, String name) {
        if (given >= 0 && given <= 1) return Math.min(given, Math.nextDown(1.0));
        throw new IllegalArgumentException("The coordinate of " + name + " is " + given + ": it must be from 0 to 1");
    }

    /** A component with a domain. */
    record Leaf(String path, Domain<?> domain, Conversion conversion) implements SpaceNode {
        @Override
        public int dimensions() {
            return 1;
        }

        @Override
        public Object at(double[] unit, int from) {
            return conversion.convert(domain.at(coordinate(unit[from], path)));
        }

        @Override
        public long gridSize() {
            int size = domain.grid().size();
            if (size == 0) {
                throw new IllegalArgumentException(
                        path
                                + " is a range without a number of grid points. Add one, such as points = 5 in its annotation or Domain.uniform(…).points(5)");
            }
            return size;
        }

        @Override
        public Object gridAt(long index) {
            return conversion.convert(domain.grid().get((int) index));
        }
    }

    /** A value with named components, whose grid has all their combinations. */
    sealed interface Group extends SpaceNode {
        Class<?> type();

        List<String> names();

        List<SpaceNode> parts();

        Group withParts(List<SpaceNode> others);

        /** Throws {@code IllegalArgumentException} if the value lacks the component. */
        Object component(Object value, int index);

        Object make(Object[] values);

        @Override
        default int dimensions() {
            return parts().stream().mapToInt(SpaceNode::dimensions).sum();
        }

        @Override
        default Object at(double[] unit, int from) {
            Object[] values = new Object[parts().size()];
            int next = from;
            for (int i = 0; i < values.length; i++) {
                values[i] = parts().get(i).at(unit, next);
                next += parts().get(i).dimensions();
            }
            return make(values);
        }

        @Override
        default long gridSize() {
            long size = 1;
            for (SpaceNode part : parts()) size = Math.multiplyExact(size, part.gridSize());
            return size;
        }

        /** The last component changes fastest. */
        @Override
        default Object gridAt(long index) {
            Object[] values = new Object[parts().size()];
            long rest = index;
            for (int i = values.length - 1; i >= 0; i--) {
                long size = parts().get(i).gridSize();
                values[i] = parts().get(i).gridAt(rest % size);
                rest /= size;
            }
            return make(values);
        }
    }

    /** A record. */
    record Product(Constructor<?> constructor, List<Field> fields, List<SpaceNode> parts) implements Group {
        @Override
        public Class<?> type() {
            return constructor.getDeclaringClass();
        }

        @Override
        public List<String> names() {
            return fields.stream().map(Field::getName).toList();
        }

        @Override
        public Group withParts(List<SpaceNode> others) {
            return new Product(constructor, fields, others);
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

    /** A map with exactly these keys. */
    record Named(List<String> names, List<SpaceNode> parts) implements Group {
        @Override
        public Class<?> type() {
            return Map.class;
        }

        @Override
        public Group withParts(List<SpaceNode> others) {
            return new Named(names, others);
        }

        @Override
        public Object component(Object config, int index) {
            var map = (Map<?, ?>) config;
            Object value = map.get(names.get(index));
            if (value != null && map.size() == names.size()) return value;
            throw new IllegalArgumentException(config + " must have a value for each of " + names + ", and no other");
        }

        @Override
        public Object make(Object[] values) {
            var config = new LinkedHashMap<String, Object>();
            for (int i = 0; i < values.length; i++) config.put(names.get(i), values[i]);
            return config;
        }
    }

    /** A sealed type, whose value is one of its variants. The first coordinate selects the variant; the coordinates of all variants follow. */
    record Sum(String name, List<SpaceNode> variants) implements SpaceNode {
        /** The distance from the coordinate that selects the variant to the variant's first coordinate. */
        int offset(int variant) {
            int offset = 1;
            for (int i = 0; i < variant; i++) offset += variants.get(i).dimensions();
            return offset;
        }

        @Override
        public int dimensions() {
            return 1 + variants.stream().mapToInt(SpaceNode::dimensions).sum();
        }

        @Override
        public Object at(double[] unit, int from) {
            int chosen = (int) (coordinate(unit[from], name) * variants.size());
            return variants.get(chosen).at(unit, from + offset(chosen));
        }

        @Override
        public long gridSize() {
            long size = 0;
            for (SpaceNode variant : variants) size = Math.addExact(size, variant.gridSize());
            return size;
        }

        @Override
        public Object gridAt(long index) {
            long rest = index;
            for (SpaceNode variant : variants) {
                if (rest < variant.gridSize()) return variant.gridAt(rest);
                rest -= variant.gridSize();
            }
            throw new IndexOutOfBoundsException("Point " + index + " of a grid of " + gridSize());
        }
    }
}
