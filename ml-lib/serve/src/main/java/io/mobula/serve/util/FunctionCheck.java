package io.mobula.serve.util;

import io.mobula.api.Mobula;
import io.mobula.api.error.CaptureException;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.StaticState;
import java.io.Serializable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a factory or a route for static fields whose values differ on the nodes. Sessions check the
 * bodies of tasks by themselves, but they see a {@link io.mobula.serve.Blueprint} only as data.
 */
public final class FunctionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(FunctionCheck.class);

    private FunctionCheck() {}

    /** Throws {@link CaptureException} if the program has changed such a field. Warns if only its code suggests that. */
    public static void check(Mobula mobula, Serializable function) {
        Body body = Body.of(function);
        if (isEmbedded(mobula) && usesStatics(body)) refuseIfStrict(mobula, function);
        if (StaticState.mayBeSent(body.code().owner()))
            RunStorage.of(mobula).checkStatics("A factory or route of the deployment", function);
        StaticState.warnOnce(body, LOG::warn);
    }

    public static boolean isEmbedded(Mobula mobula) {
        return mobula.cluster().nodes().stream().anyMatch(node -> node.name().equals("embedded"));
    }

    private static boolean usesStatics(Body body) {
        try {
            StaticState.refuse(body);
            return false;
        } catch (CaptureException found) {
            return true;
        }
    }

    /** Only the session knows whether it is strict. If so, it refuses a task that holds the function. The task never calls the function. */
    private static void refuseIfStrict(Mobula mobula, Serializable function) {
        mobula.submit(() -> Body.isBody(function)).cancel();
    }
}
