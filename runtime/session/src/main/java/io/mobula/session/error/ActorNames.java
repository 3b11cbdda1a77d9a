package io.mobula.session.error;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.PrintableText;
import io.mobula.core.directory.ActorSpec;

/** Names of actors for messages and logs. */
public final class ActorNames {
    /** The length of {@code actor-} and eight digits. */
    private static final int SHORT_ID = 14;

    private ActorNames() {}

    /** The type that is stored with an actor: its Java class, and after a colon the class that its factory names. */
    public static String storedType(Class<?> type, Body factory) {
        boolean namesItself = !factory.taskName().equals(factory.code().taskName());
        return namesItself ? type.getName() + ":" + factory.taskName() : type.getName();
    }

    /** For an actor whose code is more than that of the type. It differs from the type's name, so {@code find} compares no code. */
    public static String storedSupertype(Class<?> type) {
        return type.getName() + ":" + type.getName();
    }

    public static String javaClass(String storedType) {
        return storedType.split(":", 2)[0];
    }

    /** The class that the user has written, in any language. */
    public static String userClass(String storedType) {
        return storedType.substring(storedType.indexOf(':') + 1);
    }

    /** The actor's name; without one, its class name without the package. */
    public static String shown(ActorSpec spec) {
        return spec.name().isEmpty() ? type(spec) : spec.name();
    }

    private static String type(ActorSpec spec) {
        String type = spec.type();
        return type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
    }

    /**
     * The actor's label in output and messages, for example {@code Counter actor hits}. An actor without a name is
     * shown by the first digits of its id.
     */
    public static String label(ActorSpec spec) {
        String id = spec.id().toString();
        return type(spec) + " actor "
                + (spec.name().isEmpty() ? id.substring(0, Math.min(id.length(), SHORT_ID)) : spec.name());
    }

    /** The actor's name and its id. */
    public static String full(ActorSpec spec) {
        return "Actor " + PrintableText.of(shown(spec)) + " (" + spec.id() + ")";
    }
}
