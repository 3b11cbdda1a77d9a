package io.mobula.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.VersionRules.Accepted;
import io.mobula.run.VersionRules.Known;
import io.mobula.run.VersionRules.Refused;
import io.mobula.run.log.Claim;
import io.mobula.run.log.Metadata;
import io.mobula.run.log.Registration.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VersionRulesTest {
    private static final Optional<String> NO_SOURCE = Optional.empty();
    private static final Optional<String> TEAM = Optional.of("team");
    private static final Optional<Claim> NO_CLAIM = Optional.empty();
    private static final Optional<Claim> OF_TEAM = Optional.of(new Claim("team", Optional.of("flow.yaml")));
    private static final Optional<Claim> OF_FOLDER = Optional.of(new Claim("git:repo", Optional.of("flow.yaml")));
    private static final Version OLD = version(1, "old", TEAM);
    private static final Version CURRENT = version(2, "current", TEAM);

    private static Version version(int number, String hash, Optional<String> source) {
        return new Version(number, 10L * number, hash, Metadata.NONE, source);
    }

    private static Version wanted(String hash, Optional<String> source) {
        return version(0, hash, source);
    }

    private static Known twoVersions(Optional<Claim> claim) {
        return new Known(2, List.of(OLD, CURRENT), Optional.of(CURRENT), claim);
    }

    private static Accepted added(Version wanted, int number, Optional<Claim> claim) {
        return new Accepted(wanted.withNumber(number), true, Optional.empty(), claim);
    }

    private static Accepted reused(Version kept, Optional<Claim> claim) {
        return new Accepted(kept, false, Optional.empty(), claim);
    }

    @Test
    void theFirstVersionIsNumberOneAndItsSourceOwnsTheName() {
        var nothing = new Known(0, List.of(), Optional.empty(), NO_CLAIM);
        Version ofTeam = wanted("a", TEAM);
        assertEquals(
                added(ofTeam, 1, Optional.of(new Claim("team", Optional.empty()))),
                VersionRules.register(nothing, ofTeam));
        Version ofProgram = wanted("a", NO_SOURCE);
        assertEquals(added(ofProgram, 1, NO_CLAIM), VersionRules.register(nothing, ofProgram));
    }

    @Test
    void theNumbersOfRemovedVersionsStayUsed() {
        Version next = wanted("a", NO_SOURCE);
        assertEquals(
                added(next, 8, NO_CLAIM),
                VersionRules.register(new Known(7, List.of(), Optional.empty(), NO_CLAIM), next));
    }

    @Test
    void keptContentsGetTheirNumberAndTimeAgain() {
        assertEquals(reused(OLD, OF_TEAM), VersionRules.register(twoVersions(OF_TEAM), wanted("old", TEAM)));
    }

    @Test
    void theOwnerKeepsItsClaimWithTheFile() {
        Version next = wanted("new", TEAM);
        assertEquals(added(next, 3, OF_TEAM), VersionRules.register(twoVersions(OF_TEAM), next));
    }

    @Test
    void anotherSourceIsRefusedEvenWithTheSameContents() {
        Version next = wanted("current", Optional.of("other"));
        assertEquals(new Refused("team"), VersionRules.register(twoVersions(OF_TEAM), next));
        assertEquals(new Refused("git:repo"), VersionRules.register(twoVersions(OF_FOLDER), next));
    }

    @Test
    void aProgramWithoutASourceReplacesOnlyASourceWithoutAName() {
        Version next = wanted("new", NO_SOURCE);
        assertEquals(new Refused("team"), VersionRules.register(twoVersions(OF_TEAM), next));
        assertEquals(new Refused("team"), VersionRules.register(twoVersions(OF_TEAM), wanted("old", NO_SOURCE)));
        assertEquals(added(next, 3, NO_CLAIM), VersionRules.register(twoVersions(OF_FOLDER), next));
    }

    @Test
    void repeatingTheCurrentVersionWithoutASourceLeavesTheOwner() {
        for (Optional<Claim> claim : List.of(OF_TEAM, OF_FOLDER))
            assertEquals(
                    reused(CURRENT, claim), VersionRules.register(twoVersions(claim), wanted("current", NO_SOURCE)));
    }

    @Test
    void onlyANewVersionBeyondTheLimitDropsTheOldest() {
        List<Version> kept = IntStream.rangeClosed(11, 60)
                .mapToObj(number -> version(number, "h" + number, NO_SOURCE))
                .toList();
        var full = new Known(60, kept, Optional.of(kept.getLast()), NO_CLAIM);
        Version next = wanted("new", NO_SOURCE);
        assertEquals(
                new Accepted(next.withNumber(61), true, Optional.of(kept.getFirst()), NO_CLAIM),
                VersionRules.register(full, next));
        assertEquals(reused(kept.getFirst(), NO_CLAIM), VersionRules.register(full, wanted("h11", NO_SOURCE)));
        assertEquals(
                added(next, 61, NO_CLAIM),
                VersionRules.register(new Known(60, kept.subList(1, 50), full.current(), NO_CLAIM), next));
    }

    @Test
    void aRollbackReturnsOnlyAPrunedWorkflowToItsFormerSource() {
        List<Version> kept = List.of(OLD, CURRENT);
        assertEquals(OF_TEAM, VersionRules.claimAfterRollBack(new Known(2, kept, Optional.empty(), NO_CLAIM), OF_TEAM));
        assertEquals(
                OF_FOLDER, VersionRules.claimAfterRollBack(new Known(2, kept, Optional.empty(), OF_FOLDER), OF_TEAM));
        assertEquals(NO_CLAIM, VersionRules.claimAfterRollBack(twoVersions(NO_CLAIM), OF_TEAM));
    }

    @Test
    void onlyTheClaimOfAFileIsRemembered() {
        assertEquals(OF_TEAM, VersionRules.formerClaim(OF_TEAM));
        assertEquals(NO_CLAIM, VersionRules.formerClaim(Optional.of(new Claim("team", Optional.empty()))));
    }
}
