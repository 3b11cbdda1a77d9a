package io.mobula.python.worker;

import io.mobula.python.project.WorkerSource;
import io.mobula.python.remote.Program;

/** The source of workers that work for a running Python program, or for one that has left work behind. */
public interface ProgramSource extends WorkerSource {

    /** The sources whose workers can stand in for each other have equal keys. */
    Object sharingKey();

    /** Prepares a new worker for the program's code. */
    void setUp(PythonWorker worker) throws Exception;

    /** The program to which the tasks and actors of such a worker belong. */
    Program program();
}
