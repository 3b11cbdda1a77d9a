package io.mobula.submit;

import io.mobula.access.Confinement;
import io.mobula.access.Confinement.Rights;
import io.mobula.api.spi.Account;
import io.mobula.api.spi.SecretMask;
import io.mobula.credential.JobToken;
import io.mobula.credential.TokenFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Gives submitted jobs access to their cluster without putting its token into their variables. */
public final class JobAccess {
    /** Every release has this class. It finds the token for a program. */
    private static final String RUNTIME_CLASS = "io/mobula/driver/ConnectTarget.class";

    private static final String TOKEN_FILE = "token";

    private final Map<String, String> cluster;
    private final Confinement confinement;
    private final Path tokenFile;
    private final SecretMask mask;

    /**
     * @param cluster the variables with which a program finds the cluster
     * @param mask covers the node's credentials
     */
    public JobAccess(Map<String, String> cluster, Confinement confinement, Path tokenFile, SecretMask mask) {
        this.cluster = Map.copyOf(cluster);
        this.confinement = confinement;
        this.tokenFile = tokenFile.toAbsolutePath();
        this.mask = mask;
    }

    /** The variables of one job, the mask for its output, and its account. */
    record Grant(Map<String, String> variables, SecretMask mask, Optional<Account> account) {}

    /**
     * Issues a job's token. The runtimes of the releases up to {@code 4427cfea} cannot redeem it: they would present it
     * to the nodes. So a job that may bring its own runtime gets no {@code MOBULA_TOKEN}, and such a runtime then reads
     * the file {@code token} in {@code MOBULA_DIR}. Only a job of the default project may do that, under the node's account.
     */
    Grant grant(JobFolder folder, Submission job, List<Path> jars) throws IOException {
        Rights rights = confinement.of(job.project());
        Optional<Account> account = rights.account();
        JobToken own = JobToken.issue(rights.key().orElse(confinement.clusterToken()), folder.credential());
        var variables = new TreeMap<>(cluster);
        variables.put(JobToken.VARIABLE, own.text());
        boolean mayReadTokenFile = job.project().isDefault() && account.isEmpty();
        if (!mayReadTokenFile || (job.program() instanceof Submission.Program && !containRuntime(jars))) {
            variables.put(JobToken.USER_VARIABLE, own.text());
        } else if (!tokenFile.endsWith(TOKEN_FILE)) {
            Path home = Files.createDirectories(folder.temporary().resolve("mobula"));
            Files.createSymbolicLink(home.resolve(TOKEN_FILE), tokenFile);
            variables.put("MOBULA_DIR", home.toAbsolutePath().toString());
        }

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

    private static boolean containRuntime(List<Path> jars) throws IOException {
        for (Path jar : jars) {
            try (var zip = new ZipFile(jar.toFile())) {
                if (zip.getEntry(RUNTIME_CLASS) != null) return true;
            } catch (ZipException noJar) {
                // The JVM skips such an entry of the class path, too.
            }
        }
        return false;
    }

    TokenFilter filter() {
        return new TokenFilter(confinement.clusterToken());
    }
}
