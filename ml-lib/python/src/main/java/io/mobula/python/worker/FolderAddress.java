package io.mobula.python.worker;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.python.values.Received;
import io.mobula.run.log.RunData;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.state.FolderParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names a checkpoint that is a folder. It travels as plain data in place of the files, which {@code mobula.copy_checkpoint} fetches. */
public final class FolderAddress {

    private FolderAddress() {}

    /** @param sweep the id of its run */
    public static Map<String, Object> of(String sweep, int trial, SavedFolder folder) {
        return new TreeMap<>(Map.of(
                "sweep",
                sweep,
                "trial",
                trial,
                "hash",
                FolderParts.hash(folder),
                "parts",
                folder.parts().size(),
                "bytes",
                folder.sizeBytes()));
    }

    /** @param values the sweep, the trial, the hash and the target */
    public static String copy(Mobula session, List<Received> values) throws IOException {
        var sweep = new RunData(RunStorage.of(session), values.get(0).as(String.class));
        String target = values.get(3).as(String.class);
        FolderParts.find(sweep, values.get(1).as(Integer.class), values.get(2).as(String.class))
                .copyTo(session, Path.of(target));
        return target;
    }
}
