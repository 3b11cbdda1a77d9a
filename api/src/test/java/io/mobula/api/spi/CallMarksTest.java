package io.mobula.api.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorCall;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallMarksTest {

    @Unlisted
    static final class Inbox {}

    static final class Server {
        @Unlisted
        int load() {
            return 0;
        }

        int answer() {
            return 1;
        }
    }

    record Quiet(boolean isUnlisted) implements ActorCall<Object, Integer>, NamedBody {
        @Override
        public Integer on(Object actor) {
            return 1;
        }

        @Override
        public String taskName() {
            return "quiet";
        }
    }

    private static <A> Optional<Boolean> isUnlisted(Class<A> actor, ActorCall<? super A, Integer> call) {
        return CallMarks.isUnlisted(Body.of(call), actor.getName());
    }

    @Unlisted
    private static ActorCall<Server, Integer> poll() {
        return server -> server.answer() + 1;
    }

    @Test
    void aClassAMethodOrTheBodyMarksACall() {
        assertEquals(Optional.of(true), isUnlisted(Inbox.class, _ -> 1));
        assertEquals(Optional.of(true), isUnlisted(Server.class, Server::load));
        assertEquals(Optional.of(true), isUnlisted(Server.class, poll()));
        assertEquals(Optional.of(true), isUnlisted(String.class, new Quiet(true)));
    }

    @Test
    void otherCallsAreListedUnlessTheirLibraryHasNoMarks() {
        assertEquals(Optional.of(false), isUnlisted(Server.class, Server::answer));
        assertEquals(Optional.of(false), isUnlisted(String.class, new Quiet(false)));
        assertEquals(Optional.empty(), isUnlisted(Quiet.class, _ -> 1));
    }
}
