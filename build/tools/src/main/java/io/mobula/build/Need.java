package io.mobula.build;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Something that slow tests need, and that takes long to provide. Without its property they skip themselves. */
enum Need {
    RELEASE(Part.UPGRADE, "\"tests.release\""),
    NETWORK(Part.NETWORKS, "@OnRoutedNetwork"),
    NATIVE_LIBRARIES(Part.MODELS, "\"tests.models\"", "@NeedsPyTorch"),
    PYTHON_MODELS(Part.MODELS, "\"tests.python.models\"", "TestMlflow"),
    DELIVERY(Part.DELIVERY, "\"tests.delivery\""),
    CLIENTS(Part.DELIVERY, "\"tests.clients\""),
    ACCOUNTS(Part.DELIVERY, "\"tests.accounts\""),
    KUBERNETES(Part.MACHINES, "\"tests.kubernetes\"", "\"tests.images\""),
    IMAGES(Part.MACHINES, "\"tests.images\"");

    private final Part part;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> marks;

    /** @param marks texts, one of which is in the source of each class with this need */
    Need(Part part, String... marks) {
        this.part = part;
        this.marks = List.of(marks);
    }

    static Set<Need> of(TestClass test) {
        if (Checkout.isModelExample(test.module())) return EnumSet.of(NATIVE_LIBRARIES);
        Set<Need> needs = EnumSet.allOf(Need.class);
        needs.removeIf(need -> need.marks.stream().noneMatch(test.source()::contains));
        return needs;
    }

    Part part() {
        return part;
    }

    boolean takesTheMachine() {
        return this == DELIVERY || this == IMAGES || this == PYTHON_MODELS;
    }
}
