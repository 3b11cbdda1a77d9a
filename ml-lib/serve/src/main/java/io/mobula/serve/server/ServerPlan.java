package io.mobula.serve.server;

import io.mobula.api.ActorFactory;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.AddedField;
import io.mobula.serve.ReplicaContext;
import io.mobula.serve.Server;
import io.mobula.serve.replica.RunningFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Creates the object of a replica that is a {@link Server}. Stored deployments refer to this record and to {@link #start} by their names.
 *
 * @param resources the limits of a container
 * @param startLimit the longest time until the server passes its health check
 * @param mayRepeat whether a request may run twice
 */
public record ServerPlan(
        List<String> words,
        Optional<String> image,
        Optional<String> health,
        List<String> gauges,
        boolean isOpenAi,
        Resources resources,
        Duration startLimit,
        boolean mayRepeat,
        @AddedField Optional<Bytes> sharedMemory) {

    public ActorFactory<Server.Running> factory() {
        return this::start;
    }

    private Server.Running start() throws IOException, InterruptedException {
        return RunningServer.start(this, (RunningFactory) ReplicaContext.current());
    }
}
