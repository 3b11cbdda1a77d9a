package com.acme;

import static com.acme.Changes.assertRefused;
import static com.acme.Changes.assertSame;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.spi.RunStorage;
import java.util.List;
import picocli.CommandLine.Command;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeFactory;
import tools.jackson.databind.util.StdConverter;

/** A program whose bodies let a library create its classes by their names. */
public final class Beans {
    private static int ofPlain;
    private static int ofAnnotated;
    private static int ofExtension;
    private static int ofImplementation;
    /** Only a class of another library reads it. If a body were given it, the submit would fail. */
    private static Object ofOtherLibrary;

    private Beans() {}

    public static final class Plain {
        public final int value = ofPlain;
    }

    public static final class Annotated {
        public final int value = ofAnnotated;

        @JsonCreator
        public Annotated() {}
    }

    public static final class Extension extends StdConverter<String, String> {
        @Override
        public String convert(String text) {
            return text;
        }

        public int getValue() {
            return ofExtension;
        }
    }

    @Command
    public static final class OfOtherLibrary {
        public final Object value = ofOtherLibrary;
    }

    /** The body's classes do not mention its implementation. */
    public interface Store {
        int size();
    }

    static int storeSize() {
        return ofImplementation;
    }

    private static Object create(String name) throws ClassNotFoundException {
        return new JsonMapper()
                .readValue("{}", TypeFactory.createDefaultInstance().findClass(name));
    }

    public static void classesThatOnlyALibraryFindsSeeThem(Mobula mobula) throws Exception {
        ofOtherLibrary = Thread.currentThread();
        ofPlain++;
        ofAnnotated++;
        ofExtension++;
        ofImplementation++;
        for (Object own : List.of(new Annotated(), new Extension())) {
            String name = own.getClass().getName();
            assertSame(mobula, () -> new JsonMapper().writeValueAsString(create(name)));
        }
        String plain = Plain.class.getName();
        Task<String> body = () -> new JsonMapper().writeValueAsString(create(plain));
        assertSame(mobula, body);
        assertRefused("Beans.of", () -> RunStorage.of(mobula).checkStatics("Work", body));
        String store = Clients.storeName();
        assertSame(mobula, () -> ((Store) create(store)).size());
        ofPlain = ofAnnotated = ofExtension = ofImplementation = 0;
        ofOtherLibrary = null;
    }
}
