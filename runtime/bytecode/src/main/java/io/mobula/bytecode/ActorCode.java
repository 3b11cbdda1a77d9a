package io.mobula.bytecode;

import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Computes {@link CodeHash#ofActor}. */
final class ActorCode {
    private ActorCode() {}

    static OptionalLong hash(Class<?> owner, BodyCode factory, Class<?> type) {
        return hash(type, name -> createdSubtypes(owner, factory, name));
    }

    static OptionalLong hash(Class<?> type) {
        return hash(type, _ -> new TreeSet<>());
    }

    private static OptionalLong hash(Class<?> type, Function<String, SortedSet<String>> subtypes) {
        var classes = ProgramClasses.around(type);
        String name = type.getName().replace('.', '/');
        if (classes.find(name).isEmpty()) return OptionalLong.empty();
        SortedSet<String> actors = subtypes.apply(name);
        actors.add(name);
        for (String actor : List.copyOf(actors))
            for (ClassModel each : classes.withSupertypes(actor))
                actors.add(each.thisClass().asInternalName());
        var reached = new ReachedCode(classes, ReachedCode.NONE);
        for (String actor : actors)
            classes.find(actor).stream()
                    .flatMap(each -> each.methods().stream())
                    .filter(method ->
                            ClassOutline.isMember(method) && !method.flags().has(AccessFlag.STATIC))
                    .sorted(Comparator.comparing(method -> method.methodName().stringValue() + method.methodType()))
                    .forEach(reached::reach);
        return OptionalLong.of(reached.finish());
    }

    /** The declared type may be an interface, so only the code of the factory shows the actor's class. */
    private static SortedSet<String> createdSubtypes(Class<?> owner, BodyCode factory, String type) {
        var found = new TreeSet<String>();
        var reached = new ReachedCode(ProgramClasses.around(owner), new ReachedCode.Observer() {
            @Override
            public void created(List<ClassModel> withSupertypes) {
                if (withSupertypes.stream()
                        .anyMatch(each -> each.thisClass().name().equalsString(type)))
                    found.add(withSupertypes.getFirst().thisClass().asInternalName());
            }
        });
        reached.start(factory);
        reached.finish();
        return found;
    }
}
