package io.mobula.workflow.folder;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.folder.PruneRefusal.NeverUsed;
import io.mobula.workflow.folder.PruneRefusal.OtherUser;
import io.mobula.workflow.folder.PruneRefusal.RetiresItself;
import io.mobula.workflow.folder.PruneRefusal.UnknownRetired;
import io.mobula.workflow.folder.PruneRefusal.Users;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PruneRefusalTest {
    private static final Optional<String> ME = Optional.of("me");

    private static Optional<PruneRefusal> refusal(Set<String> marked, Optional<String> own, String... retired) {
        return PruneRefusal.of(new Users(marked, own, Set.of(retired)));
    }

    @Test
    void theOnlyUserMayPrune() {
        assertEquals(Optional.empty(), refusal(Set.of("me"), ME));
    }

    @Test
    void everyOtherUserMustBeRetired() {
        Set<String> marked = Set.of("me", "b", "a");
        assertEquals(Optional.of(new OtherUser("a")), refusal(marked, ME));
        assertEquals(Optional.of(new OtherUser("b")), refusal(marked, ME, "a"));
        assertEquals(Optional.empty(), refusal(marked, ME, "a", "b"));
    }

    @Test
    void aJournalMayNotPruneAStoreThatItHasNeverUsed() {
        assertEquals(Optional.of(new NeverUsed()), refusal(Set.of(), ME));
        assertEquals(Optional.of(new NeverUsed()), refusal(Set.of(), Optional.empty()));
        assertEquals(Optional.of(new OtherUser("a")), refusal(Set.of("a"), Optional.empty()));
    }

    @Test
    void aNewJournalMayPruneAfterTheOnesThatItRetires() {
        assertEquals(Optional.empty(), refusal(Set.of("lost"), Optional.empty(), "lost"));
        assertEquals(Optional.empty(), refusal(Set.of("lost"), ME, "lost"));
    }

    @Test
    void onlyAnotherUserOfTheStoreCanBeRetired() {
        assertEquals(Optional.of(new UnknownRetired("typo")), refusal(Set.of("me", "a"), ME, "typo"));
        assertEquals(Optional.of(new RetiresItself()), refusal(Set.of("me"), ME, "me"));
    }
}
