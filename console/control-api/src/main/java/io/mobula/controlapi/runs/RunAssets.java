package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Texts;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.log.RunEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the assets that the steps of a run have read and made. If a step has run again, its last entry counts. */
record RunAssets(RunReader reader) {
    /** The schema {@code RunAsset}. */
    record Json(String name, String use, String step, Optional<String> version) {}

    Page<Json> list(ApiRequest request) {
        String id = request.path("id");
        var entries = new LinkedHashMap<String, List<Json>>();
        // This takes a pass over all events, which most runs can be spared.
        if (reader.steps(id).usesAssets())
            reader.store().events(id, 0, event -> {
                if (event instanceof RunEvent.Began entry)
                    TaskAssets.versionsIn(entry)
                            .ifPresent(versions -> entries.put(entry.path(), rows(entry.path(), versions)));
            });
        return Page.of(entries.values().stream().flatMap(List::stream).toList(), request.paging());
    }

    private static List<Json> rows(String path, Map<String, String> versions) {
        boolean isMade = path.endsWith(TaskAssets.MADE);
        String step = path.substring(0, path.lastIndexOf(isMade ? TaskAssets.MADE : TaskAssets.READ));
        return versions.entrySet().stream()
                .map(one -> new Json(one.getKey(), isMade ? "made" : "read", step, Texts.unlessEmpty(one.getValue())))
                .toList();
    }
}
