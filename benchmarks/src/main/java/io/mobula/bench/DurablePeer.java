package io.mobula.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs the benchmarks of durable steps on a workflow system, through a script that builds on {@code durable_peer.py}.
 *
 * @param name the peer's name and installed version
 * @param chain steps in a row; like {@code fanOut}, chosen so that a run takes the peer a few seconds at most
 * @param server starts the peer's server, if its Python package has none
 */
record DurablePeer(String name, PythonPeer python, int chain, int fanOut, Optional<Server.Starter> server) {
    private static final int QUICK_DIVISOR = 10;

    static DurablePeer of(PythonPeer python, int chain, int fanOut) {
        return new DurablePeer(python.name(), python, chain, fanOut, Optional.empty());
    }

    DurablePeer with(TemporalServer temporal) {
        String both = "Temporal " + temporal.version() + " (SDK " + python.version() + ")";
        return new DurablePeer(both, python, chain, fanOut, Optional.of(temporal::start));
    }

    void measure(Selection selection, Timing timing, Results results) throws IOException, InterruptedException {
        int divisor = timing.equals(Timing.QUICK) ? QUICK_DIVISOR : 1;
        List<String> arguments = new ArrayList<>(List.of(selection.argument()));
        arguments.addAll(timing.arguments());
        arguments.add(Integer.toString(chain / divisor));
        arguments.add(Integer.toString(fanOut / divisor));
        arguments.add(Integer.toString(DurableSteps.Sizes.of(timing).cached()));
        try (DiskFolder folder = DiskFolder.create();
                Server running = server.isPresent() ? server.get().start(folder.path()) : null) {
            if (running != null) arguments.add(running.address());
            python.measure(results, folder.path().toString(), arguments.toArray(String[]::new));
        }
    }
}
