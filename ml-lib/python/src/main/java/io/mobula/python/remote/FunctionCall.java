package io.mobula.python.remote;

import io.mobula.api.Emitter;
import io.mobula.api.StreamTask;
import io.mobula.api.Task;
import io.mobula.api.spi.Providers;
import io.mobula.python.protocol.HeldObjects;
import io.mobula.python.protocol.Message;
import io.mobula.python.protocol.OpenCall;
import io.mobula.python.values.Value;
import io.mobula.python.worker.PythonWorker;
import java.util.List;
import java.util.Optional;

/**
 * The body of a task of a remote function.
 *
 * @param results the number of its values, or {@link Options#STREAM}
 * @param maxCalls the calls of this code after which a worker ends; 0 without a limit
 */
record FunctionCall(Program program, Code code, int results, int maxCalls, Inputs inputs) implements Task<Pickled> {

    @Override
    public Pickled call() throws InterruptedException {
        return run(Optional.empty()).getFirst();
    }

    private List<Pickled> run(Optional<Emitter<? super Pickled>> stream) throws InterruptedException {
        List<Pickled> arguments = inputs.call();
        try (PythonWorker worker = PythonWorker.shared(program)) {
            HeldObjects held = worker.peer().held;
            Optional<Message.Code> sent = Optional.of(code.giveTo(worker));
            List<Value> values = held.giveAll(arguments);
            OpenCall call = worker.start(
                    number -> new Message.Run(
                            number,
                            sent,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            false,
                            results,
                            Optional.empty(),
                            Optional.empty(),
                            values),
                    new CallAsks(worker.peer(), stream, Optional.empty()));
            Providers.get().afterResult(call::releaseResult);
            try {
                return Pickled.of(call.await());
            } finally {
                if (!call.hasEnded()) worker.interrupt(call);
                else if (maxCalls > 0 && worker.codes().callsOf(code.id()) >= maxCalls) worker.end();
            }
        }
    }

    record Many(FunctionCall function) implements Task<List<Pickled>> {
        @Override
        public List<Pickled> call() throws InterruptedException {
            return function.run(Optional.empty());
        }
    }

    record Streamed(FunctionCall function) implements StreamTask<Pickled> {
        @Override
        public void run(Emitter<? super Pickled> out) throws InterruptedException {
            var _ = function.run(Optional.of(out));
        }
    }
}
