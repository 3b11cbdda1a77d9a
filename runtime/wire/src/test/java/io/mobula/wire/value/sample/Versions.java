package io.mobula.wire.value.sample;

import io.mobula.api.spi.AddedField;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Versions of classes. Their names are equally long, so a test can replace one by another in the bytes. */
public final class Versions {
    private Versions() {}

    public record Order1(String id, int count) {}

    public record Order2(String note, String id, Optional<String> gift, int count, long cents, boolean paid) {}

    public record Order3(int count) {}

    public record Order4(int count, String id) {}

    public record Order5(String id, long count) {}

    public record Order6(String key, int count) {}

    public record Order7(String id, int count, String note) {
        public Order7 {
            Objects.requireNonNull(note, "note");
        }
    }

    public record Order8(int count, String key) {
        Order8(int count) {
            this(count, "unknown");
        }
    }

    public record Order9(int count, boolean paid) {}

    public record OrderA(String id, long pieces) {}

    public record Lists1(Set<Integer> ids, Map<String, List<Integer>> groups, Optional<Integer> first) {}

    public record Lists2(Set<Long> ids, Map<String, List<Integer>> groups, Optional<Integer> first) {}

    public record Lists3(Set<Integer> ids, Map<String, List<Long>> groups, Optional<Integer> first) {}

    public record Lists4(Set<Integer> ids, Map<String, List<Integer>> groups, Optional<Long> first) {}

    public record Lists5(Set<? extends Number> ids, Map<Object, List<?>> groups, Optional<Number> first) {}

    public static final class Bean1 {
        public String name = "first";
        public Integer dropped = 3;
        public Object self = this;
    }

    public static final class Bean2 {
        public String name;
        public double added = 1.5;
        public Object self;
    }

    /** Its sets come before its name in the bytes, and its hash code needs the name. */
    public static final class Person {
        public final Set<Person> friends = new HashSet<>();
        public final Map<Person, Integer> marks = new HashMap<>();
        public final String name;

        public Person(String name) {
            this.name = name;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Person that && Objects.equals(name, that.name);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(name);
        }
    }

    public static final class Pool1 {
        public String name = "gpu";
        public Object self = this;
    }

    public static final class Pool2 {
        public String name = "gpu";
        public Object self = this;

        @AddedField
        public int queue;
    }
}
