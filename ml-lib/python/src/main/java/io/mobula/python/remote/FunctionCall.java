package io.mobula.python.remote;

import io.mobula.api.Emitter;
import io.mobula.api.Gpus;
import io.mobula.api.StreamTask;
import io.mobula.api.Task;
import java.io.IOException;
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
    public Pickled call() throws IOException, InterruptedException {
        return run(OpenCall.NO_STREAM).getFirst();
    }

    private List<Pickled> run(Emitter<? super Pickled> stream) throws IOException, InterruptedException {
        List<Pickled> values = inputs.call();
        IdleWorkers idle = IdleWorkers.of(program);
        Worker worker = idle.take(Peer.Scope.ofThisThread(program, Optional.empty()));
        try {
            OpenCall call = worker.run(Worker.Target.function(code), results, values);
            try {
                return call.await(stream);
            } finally {
                if (!call.hasEnded()) worker.interrupt(call);
            }
        } finally {
            // Only its end frees the memory of a GPU.
            if (!Gpus.current().isEmpty() || (maxCalls > 0 && worker.callsOf(code) >= maxCalls)) worker.close();
            else idle.giveBack(worker);
        }
    }

    record Many(FunctionCall function) implements Task<List<Pickled>> {
        @Override
        public List<Pickled> call() throws IOException, InterruptedException {
            return function.run(OpenCall.NO_STREAM);
        }
    }

    record Streamed(FunctionCall function) implements StreamTask<Pickled> {
        @Override
        public void run(Emitter<? super Pickled> out) throws IOException, InterruptedException {
            var _ = function.run(out);
        }
    }
}
