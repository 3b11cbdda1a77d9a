package io.mobula.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class RolloutTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final StatefulSet CONTROL = new StatefulSet("c", 3, Optional.of("new"), MINUTE);
    private static final StatefulSet WORKERS = new StatefulSet("w", 1, Optional.of("new"), MINUTE);
    private static final List<String> NAMES = List.of("c-0", "c-1", "c-2", "w-0", "w-1");

    @ParameterizedTest
    @CsvSource(textBlock = """
            old old old old,               replace c-2
            old new new old,               replace c-0
            new new new old,               replace w-0
            new new new new-young,         done
            old old new-young old,         c-2 has only just become ready
            new-young new new old,         c-0 has only just become ready
            new-down old old old,          c-0 is not ready
            missing old old old,           c-0 is not ready
            old-stopping old old old,      c-0 is not ready
            old old old new-down,          w-0 is not ready
            new new new-down new,          c-2 is not ready
            old old old old old-stopping,  w-1 is stopping
            old-down old old old,          repair c-0
            old-down old new-down old,     repair c-0
            """)
    void aWorkingPodStopsOnlyWhileAllOthersAreUp(String states, String expected) {
        String decision = switch (Rollout.next(List.of(CONTROL, WORKERS), pods(states), NOW)) {
            case Rollout.Done() -> "done";
            case Rollout.Wait(String reason) -> reason;
            case Rollout.Replace(Pod pod) -> "replace " + pod.name();
            case Rollout.Repair(Pod pod) -> "repair " + pod.name();
        };
        assertEquals(expected, decision);
    }

    @Test
    void nothingIsDecidedBeforeKubernetesHasSeenTheChange() {
        var changed = new StatefulSet("w", 1, Optional.empty(), MINUTE);
        assertInstanceOf(Rollout.Wait.class, Rollout.next(List.of(CONTROL, changed), pods("new new new new"), NOW));
        assertInstanceOf(Rollout.Wait.class, Rollout.next(List.of(), List.of(), NOW));
    }

    /** @param states one word for each pod, in the order of {@link #NAMES} */
    private static List<Pod> pods(String states) {
        var pods = new ArrayList<Pod>();
        var names = NAMES.iterator();
        for (String state : states.split(" ", -1)) {
            ObjectNode json = JsonMapper.shared().createObjectNode();
            ObjectNode metadata = json.putObject("metadata").put("name", names.next());
            metadata.putObject("labels").put("controller-revision-hash", state.startsWith("old") ? "old" : "new");
            if (state.endsWith("stopping")) metadata.put("deletionTimestamp", NOW.toString());
            Instant since = NOW.minusSeconds(state.endsWith("young") ? 59 : 60);
            json.withArray("/status/conditions")
                    .addObject()
                    .put("type", "Ready")
                    .put("status", state.endsWith("down") ? "False" : "True")
                    .put("lastTransitionTime", since.toString());
            if (!state.equals("missing")) pods.add(new Pod(json));
        }
        return pods;
    }
}
