package io.mobula.python.library;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.python.PythonModel;
import io.mobula.python.protocol.Asks;
import io.mobula.python.serve.PickledCall;
import io.mobula.python.values.Held;
import io.mobula.python.values.Received;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;
import io.mobula.serve.monitor.ServeMonitor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers the methods of a deployment in Python. The first argument is its name, or for a call its handle. */
record DeploymentQuestions(Mobula session) implements Asks {

    @Override
    public @Nullable Object answer(String name, List<Received> arguments) throws Exception {
        return switch (name) {
            case "call" ->
                call(
                        arguments.getFirst().held(),
                        arguments.get(1).as(String.class),
                        arguments.get(2).as(byte[].class));
            case "listeners" -> {
                var monitor = new ServeMonitor(session.withNamespace(Serve.NAMESPACE));
                yield monitor.listeners().stream()
                        .map(monitor::reach)
                        .map(Object::toString)
                        .toList();
            }
            case "status" ->
                Serve.status(session).stream()
                        .flatMap(status -> status.deployments().stream())
                        .filter(one -> one.name().equals(arguments.getFirst().value()))
                        .findFirst()
                        .orElse(null);
            default -> steer(name, arguments);
        };
    }

    private @Nullable Object steer(String name, List<Received> arguments) throws Exception {
        String deployment = arguments.getFirst().as(String.class);
        try (Serve serve = Serve.on(session).keep()) {
            switch (name) {
                case "promote" -> serve.promote(deployment, arguments.get(1).as(Integer.class));
                case "rollback" -> serve.rollback(deployment);
                case "remove" -> serve.remove(deployment);
                case "handle" -> {
                    Handle<PythonModel> handle = serve.handle(deployment, PythonModel.class);
                    return new Held(arguments.get(1).value() instanceof String key ? handle.withKey(key) : handle);
                }
                default -> {
                    return NONE.answer(name, arguments);
                }
            }
            return null;
        }
    }

    private static byte[] call(Handle<PythonModel> handle, String method, byte[] arguments) {
        ObjectRef<byte[]> answer = handle.call(PickledCall.of(method, arguments));
        try {
            return answer.get();
        } finally {
            answer.cancel(); // the caller may have stopped waiting
        }
    }
}
