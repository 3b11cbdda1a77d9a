package io.mobula.control.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FollowerRankingTest {
    private static FollowerRanking<Integer> rankingOf(int followers) {
        var ranking = new FollowerRanking<Integer>();
        IntStream.range(0, followers).forEach(ranking::add);
        return ranking;
    }

    @Test
    void theLaterFollowerIsSpareUntilItOvertakesTheOther() {
        var ranking = rankingOf(2);
        assertFalse(ranking.rank(0, 7));
        assertTrue(ranking.rank(1, 7));
        assertFalse(ranking.rank(0, 7), "The answer to a heartbeat changes nothing");

        assertFalse(ranking.rank(1, 8));
        assertTrue(ranking.rank(0, 8));
    }

    @Test
    void aRemovedFollowerMakesNoOtherOneSpare() {
        var ranking = rankingOf(2);
        ranking.remove(0);
        assertFalse(ranking.rank(0, 9));
        assertFalse(ranking.rank(1, 8));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 7})
    void aMajorityIsNeverSpare(int replicas) {
        var acknowledged = new long[replicas - 1];
        var ranking = rankingOf(acknowledged.length);
        var random = new SplittableRandom(replicas);
        for (int round = 0; round < 1_000; round++) {
            acknowledged[random.nextInt(acknowledged.length)] = round / 5;
            int withoutPause = 1; // the leader
            for (int i = 0; i < acknowledged.length; i++) if (!ranking.rank(i, acknowledged[i])) withoutPause++;
            assertTrue(withoutPause > replicas / 2, "round " + round);
        }
    }
}
