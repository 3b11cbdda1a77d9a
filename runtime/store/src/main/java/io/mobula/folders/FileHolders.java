package io.mobula.folders;

import io.mobula.core.id.ProcessId;
import io.mobula.folders.proto.LocateRequest;
import io.mobula.folders.proto.Locations;
import io.mobula.wire.CommonProtos;
import java.util.HashMap;
import java.util.Map;

/** Sends executors to each other for files, so that each file leaves the program's machine once (FILE-5). Thread safety: any thread. */
final class FileHolders {
    private final ProcessId program;
    private final Map<String, ProcessId> holders = new HashMap<>();

    /** The files that an executor is fetching from the program. */
    private final Map<String, ProcessId> claims = new HashMap<>();

    FileHolders(ProcessId program) {
        this.program = program;
    }

    synchronized Locations locate(ProcessId executor, LocateRequest request) {
        claims.values().removeIf(executor::equals);
        request.getReceivedList().forEach(sha256 -> add(sha256, executor));
        Locations.Builder found = Locations.newBuilder();
        for (String sha256 : request.getWantedList()) {
            holders.remove(sha256, executor);
            if (holders.containsKey(sha256)
                    || claims.computeIfAbsent(sha256, _ -> executor).equals(executor))
                found.putHolders(sha256, CommonProtos.process(holders.getOrDefault(sha256, program)));
        }
        return found.build();
    }

    /** The newest holder serves the next reader, which spreads the load. */
    synchronized void add(String sha256, ProcessId holder) {
        holders.put(sha256, holder);
    }

    synchronized void forget(String sha256) {
        holders.remove(sha256);
    }

    synchronized void died(ProcessId executor) {
        claims.values().removeIf(executor::equals);
        holders.values().removeIf(executor::equals);
    }
}
