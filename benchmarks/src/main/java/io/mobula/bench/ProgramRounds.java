package io.mobula.bench;

import io.mobula.bench.ProgramTimer.Ending;
import io.mobula.bench.ProgramTimer.Running;
import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs each program on one system right after the other, while all servers keep running. So a change of the machine's
 * speed affects the systems alike. The rounds of a program follow each other, so that long programs do not let the
 * servers idle for minutes between those of a short one.
 *
 * @param timers the first one runs first, because the others must print its results
 */
record ProgramRounds(List<ProgramTimer> timers, List<WholeProgram> programs, List<Benchmark> selected, int rounds) {

    /** @param left the programs that still have rounds on this system */
    private record Column(ProgramTimer timer, Running running, List<WholeProgram> left) {
        void measure(WholeProgram program) throws InterruptedException {
            if (!left.contains(program)) return;
            Ending ending = timer.measure(program, running);
            timer.results().endLine();
            boolean isCompared =
                    List.of(Role.MOBULA, Role.PEER).contains(timer.results().role());
            if (ending == Ending.FAILED || (ending == Ending.LATE && !isCompared)) left.remove(program);
        }

        void close() {
            try {
                running.close();
            } catch (IOException failure) {
                timer.results().failed("the end of its server", failure);
            }
        }
    }

    /** A system whose server does not start is left out, and its results say why. */
    List<Results> run() throws InterruptedException {
        var columns = new ArrayList<Column>();
        try {
            for (ProgramTimer timer : timers) {
                try {
                    columns.add(new Column(timer, timer.start(), new ArrayList<>(timer.programsFor(selected))));
                } catch (IOException failure) {
                    timer.failed(failure);
                }
            }
            takeTurns(columns);
        } finally {
            columns.forEach(Column::close);
        }
        return timers.stream().map(ProgramTimer::results).toList();
    }

    private void takeTurns(List<Column> columns) throws InterruptedException {
        for (WholeProgram program : programs)
            for (int round = 0; round < rounds; round++)
                for (Column column : round % 2 == 0 ? columns : columns.reversed()) column.measure(program);
    }
}
