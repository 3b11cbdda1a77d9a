package io.mobula.api.spi;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorCall;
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

    private static <A> boolean isUnlisted(Class<A> actor, ActorCall<? super A, Integer> call) {
        return CallMarks.isUnlisted(Body.of(call), actor.getName());
    }

    @Unlisted
    private static ActorCall<Server, Integer> poll() {
        return server -> server.answer() + 1;
    }

    @Test
    void aClassAMethodOrTheBodyMarksACall() {
        assertTrue(isUnlisted(Inbox.class, _ -> 1));
        assertTrue(isUnlisted(Server.class, Server::load));
        assertTrue(isUnlisted(Server.class, poll()));
        assertTrue(CallMarks.isUnlisted(Body.of(poll()), "shop.Cart"));
        assertTrue(isUnlisted(String.class, new Quiet(true)));
    }

    @Test
    void otherCallsAreListed() {
        assertFalse(isUnlisted(Server.class, Server::answer));
        assertFalse(isUnlisted(String.class, new Quiet(false)));
        assertFalse(isUnlisted(Quiet.class, _ -> 1));
    }
}
