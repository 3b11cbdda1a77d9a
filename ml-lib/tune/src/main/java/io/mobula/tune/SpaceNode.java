package io.mobula.tune;

import java.util.List;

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

    /** A record or a map, whose grid has all combinations of its components. */
    record Product(ConfigType form, List<SpaceNode> parts) implements SpaceNode {
        @Override
        public int dimensions() {
            return parts.stream().mapToInt(SpaceNode::dimensions).sum();
        }

        @Override
        public Object at(double[] unit, int from) {
            Object[] values = new Object[parts.size()];
            int next = from;
            for (int i = 0; i < values.length; i++) {
                values[i] = parts.get(i).at(unit, next);
                next += parts.get(i).dimensions();
            }
            return form.make(values);
        }

        @Override
        public long gridSize() {
            long size = 1;
            for (SpaceNode part : parts) size = Math.multiplyExact(size, part.gridSize());
            return size;
        }

        /** The last component changes fastest. */
        @Override
        public Object gridAt(long index) {
            Object[] values = new Object[parts.size()];
            long rest = index;
            for (int i = values.length - 1; i >= 0; i--) {
                long size = parts.get(i).gridSize();
                values[i] = parts.get(i).gridAt(rest % size);
                rest /= size;
            }
            return form.make(values);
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
