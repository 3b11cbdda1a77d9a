package io.mobula.session.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.Body;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** Gives ids to the calls that one turn makes to other keys. A repeat of the turn gets the same ids (KEY-9). Not thread-safe. */
final class CallIds {
    private final String turnId;

    /** The number of calls for each key and code. So a further call of a repeated turn shifts no ids but those of its kind. */
    private final Map<String, Integer> counts = new HashMap<>();

    CallIds(String turnId) {
        this.turnId = turnId;
    }

    static String of(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }

    /** @param key the called key, and anything else that tells such calls apart */
    String next(GroupName group, String key, Body body) {
        // The lambdas of one method share their task name. The compiler's name differs, and survives most edits.
        String kind = String.join(
                " ", group.definitionStream(), body.taskName(), body.code().name(), key);
        return of(turnId + " " + counts.merge(kind, 1, Integer::sum) + " " + kind);
    }
}
