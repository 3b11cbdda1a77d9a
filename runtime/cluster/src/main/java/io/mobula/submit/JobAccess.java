package io.mobula.submit;

import io.mobula.access.Confinement;
import io.mobula.access.Confinement.Rights;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.system.Account;
import io.mobula.credential.JobToken;
import io.mobula.credential.TokenFilter;
import io.mobula.submit.message.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Gives submitted jobs access to their cluster without putting its token into their variables. */
public final class JobAccess {

    private final Map<String, String> cluster;
    private final Confinement confinement;
    private final SecretMask mask;

    /**
     * @param cluster the variables with which a program finds the cluster
     * @param mask covers the node's credentials
     */
    public JobAccess(Map<String, String> cluster, Confinement confinement, SecretMask mask) {
        this.cluster = Map.copyOf(cluster);
        this.confinement = confinement;
        this.mask = mask;
    }

    /** The variables of one job, the mask for its output, and its account. */
    record Grant(Map<String, String> variables, SecretMask mask, Optional<Account> account) {}

    /** Issues a job's token. */
    Grant grant(JobFolder folder, Submission job, List<Path> jars) throws IOException {
        Rights rights = confinement.of(job.project());
        Optional<Account> account = rights.account();
        JobToken own = JobToken.issue(rights.key().orElseThrow(), folder.credential());
        var variables = new TreeMap<>(cluster);
        variables.put(JobToken.VARIABLE, own.text());

        if (account.isPresent()) {
            variables.remove("MOBULA_DIR");
            variables.computeIfPresent(
                    "MOBULA_ADDRESS",
                    (_, addresses) -> addresses.substring(addresses.lastIndexOf(',') + 1)); // without the Unix socket
            String ca = variables.get("MOBULA_CA");
            if (ca != null) {
                Path copy = Files.copy(Path.of(ca), folder.temporary().resolve("ca.crt"));
                account.get().own(copy);
                variables.put("MOBULA_CA", copy.toAbsolutePath().toString());
            }
            folder.giveTo(account.get(), jars);
        }
        return new Grant(variables, mask.and(own.key()), account);
    }

    TokenFilter filter() {
        return new TokenFilter(confinement.clusterToken());
    }
}
