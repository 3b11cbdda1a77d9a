package io.mobula.core.message;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/**
 * Amounts of named resources that a task needs or a node has. They are sorted by name and counted in ten-thousandths,
 * so sums and comparisons are exact.
 *
 * <p>Conditions on node labels are stored as resources too ({@link Selector}). A node that fails a condition has 0 of
 * that resource.
 */
public record Demand(List<Amount> amounts) {
    public static final long UNIT = 10_000;
    public static final Demand NONE = new Demand(List.of());

    /** {@code units} is the amount times {@link #UNIT}. */
    public record Amount(String resource, long units) {}

    public Demand {
        amounts = List.copyOf(amounts);
        for (int i = 0; i < amounts.size(); i++) {
            if (amounts.get(i).units() < 0) throw new IllegalArgumentException("negative amount: " + amounts.get(i));
            if (i > 0 && amounts.get(i - 1).resource().compareTo(amounts.get(i).resource()) >= 0) {
                throw new IllegalArgumentException("resources are unsorted or listed twice: " + amounts);
            }
            Selector.check(amounts.get(i).resource());
        }
    }

    public long units(String resource) {
        int index = indexOf(resource);
        return index < 0 ? Selector.units(resource, this) : amounts.get(index).units();
    }

    /** The position of the resource among the amounts, or -1. A node may have thousands of them. */
    public int indexOf(String resource) {
        for (int low = 0, high = amounts.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            int order = amounts.get(middle).resource().compareTo(resource);
            if (order == 0) return middle;
            if (order < 0) low = middle + 1;
            else high = middle;
        }
        return -1;
    }

    public boolean fitsIn(Demand capacity) {
        for (Amount amount : amounts) if (amount.units() > capacity.units(amount.resource())) return false;
        return true;
    }

    /**
     * The number of such demands that fit into the capacity at once, from 1 to 1,024. It is at least 1 so that a task
     * that never fits still gets an answer.
     */
    public int timesIn(Demand capacity) {
        long count = 1_024;
        for (Amount amount : amounts) {
            if (amount.units() == 0) continue;
            long all = capacity.units(amount.resource());
            boolean gpu = amount.resource().equals(GpuDevices.GPU);
            count = Math.min(count, gpu ? GpuDevices.times(amount.units(), all) : all / amount.units());
        }
        return (int) Math.max(1, count);
    }

    /** The units of GPUs. */
    public long gpus() {
        return units(GpuDevices.GPU);
    }

    /** Only the consumable resources, without labels and conditions on labels. */
    public Demand resources() {
        return new Demand(amounts.stream()
                .filter(amount -> !Selector.isSelector(amount.resource()))
                .toList());
    }

    /** The amount as text. Memory is stored in bytes and shown in MiB or GiB, so that people can read it. */
    private static String shown(Amount amount) {
        long whole = amount.units() / UNIT;
        if (!amount.resource().equals("memory") || whole < 1 << 20)
            return BigDecimal.valueOf(amount.units(), 4).stripTrailingZeros().toPlainString();
        boolean large = whole >= 1 << 30;
        return BigDecimal.valueOf(whole)
                        .divide(BigDecimal.valueOf(large ? 1 << 30 : 1 << 20), 1, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()
                + (large ? " GiB" : " MiB");
    }

    /** For example {@code 2 cpu, 0.5 gpu on a node with zone=a, ssd}. */
    @Override
    public String toString() {
        var text = new StringBuilder();
        for (Amount amount : amounts) {
            if (Selector.isSelector(amount.resource())) continue;
            if (!text.isEmpty()) text.append(", ");
            text.append(shown(amount));
            text.append(' ').append(amount.resource());
        }
        if (text.isEmpty())
            text.append(
                    amounts.stream().anyMatch(amount -> Selector.isRequired(amount.resource()))
                            ? "a place"
                            : "nothing");
        String before = " on a node with ";
        for (Amount amount : amounts) {
            if (!Selector.isRequired(amount.resource())) continue;
            text.append(before).append(Selector.text(amount.resource()));
            before = ", ";
        }
        return text.toString();
    }
}
