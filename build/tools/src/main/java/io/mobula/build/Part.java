package io.mobula.build;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The slow tests of one subject. A class with a drill is in two parts. */
enum Part {
    UPGRADE,
    RUNTIME,
    NETWORKS,
    DRILLS,
    LIBRARIES,
    PIPELINES,
    PIPELINE_DRILLS,
    CONSOLE,
    MODELS,
    DELIVERY,
    MACHINES,
    LINT;

    static Part named(String name) {
        return Stream.of(values())
                .filter(part -> part.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> Help.refusal("verify", "There is no part " + name));
    }

    static Set<Part> of(TestClass test) {
        Set<Part> parts = EnumSet.of(subject(test));
        if (test.hasTag("drill")) parts.add(test.hasTag("pipeline") ? PIPELINE_DRILLS : DRILLS);
        return parts;
    }

    private static Part subject(TestClass test) {
        Set<Need> needs = Need.of(test);
        if (!needs.isEmpty()) return needs.iterator().next().part();
        if (test.hasTag("upgrade")) return UPGRADE;
        if (test.hasTag("machines")) return MACHINES;
        if (test.isSearch()) return NETWORKS;
        if (test.module().startsWith("runtime/")) return RUNTIME;
        if (test.module().startsWith("ml-lib/")) return test.hasTag("pipeline") ? PIPELINES : LIBRARIES;
        return CONSOLE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
