package io.mobula.submit.message;

import io.mobula.output.Chunk;
import io.mobula.report.Job;
import java.util.List;
import java.util.OptionalLong;

/** A node's answer about submitted jobs. Refusals are thrown as exceptions. */
public sealed interface SubmitAnswer {
    /** The code store does not have files with these hashes: send them, then submit again. */
    record Missing(List<String> hashes) implements SubmitAnswer {
        public Missing {
            hashes = List.copyOf(hashes);
        }
    }

    /**
     * A job in an answer.
     *
     * @param pid the job's process while it runs; tells which connected driver belongs to the job
     */
    record Listed(Job job, OptionalLong pid) {}

    record Jobs(List<Listed> jobs) implements SubmitAnswer {
        public Jobs {
            jobs = List.copyOf(jobs);
        }
    }

    record Output(Chunk chunk) implements SubmitAnswer {}
}
