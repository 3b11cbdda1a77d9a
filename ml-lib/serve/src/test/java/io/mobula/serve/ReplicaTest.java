package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorFactory;
import io.mobula.serve.http.Answer;
import org.junit.jupiter.api.Test;

class ReplicaTest {
    static final class Judge {
        int judge(String text) {
            return Integer.parseInt(text);
        }
    }

    @Test
    void aRequestCountsOnceWhateverComesOfIt() throws Exception {
        Route<Judge, String, Integer> judge = Judge::judge;
        ActorFactory<Judge> factory = Judge::new;
        var route = new RouteSpec.Single(Samples.jsonRoute("/judge"), String.class, Blueprint.of(judge));
        var blueprints = Samples.blueprints("judge", factory, route);
        var replica = new Replica("judge#1", blueprints);
        assertEquals(500, serve(replica, "\"good\"").status());
        assertEquals(200, serve(replica, "\"5\"").status());
        ServeStatus.Traffic traffic = replica.report().traffic();
        assertEquals(2, traffic.requests());
        assertEquals(1, traffic.errors());
        assertEquals(2, traffic.requestsPerSecond() / traffic.errorsPerSecond());
    }

    private static Answer serve(Replica replica, String json) {
        return replica.serve("POST /judge", Samples.posted(json));
    }
}
