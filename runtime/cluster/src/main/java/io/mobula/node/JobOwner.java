package io.mobula.node;

import io.mobula.access.Confinement.Rights;
import java.util.Optional;

/**
 * The owner of a job. Only jobs with equal owners may follow each other in one executor.
 *
 * @param rights the project, account and key of the job's executors
 * @param tokenName the token with which its driver has connected; empty if the control log does not say
 */
record JobOwner(Rights rights, Optional<String> tokenName) {
    boolean isKnown() {
        return tokenName.isPresent();
    }
}
