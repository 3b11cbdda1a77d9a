package io.mobula.node;

import io.mobula.access.Confinement;
import io.mobula.code.CodeStore;
import io.mobula.config.JobsConfig;
import io.mobula.config.MobulaConfig;
import io.mobula.output.NodeLogs;
import io.mobula.submit.JobAccess;
import io.mobula.submit.SubmittedJobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Opens a node's {@link SubmittedJobs} with the settings from its configuration. */
final class JobDrivers {
    private JobDrivers() {}

    static SubmittedJobs open(NodeSetup setup, Confinement confinement, CodeStore code, NodeLogs logs)
            throws IOException {
        MobulaConfig config = setup.config();
        JobsConfig jobs = config.jobs();
        var settings = new SubmittedJobs.Settings(
                config.node().dataDir().resolve("jobs"),
                jobs.maxRunning(),
                jobs.driverHeapBytes(),
                jobs.outputBytes(),
                jobs.kept(),
                jobs.keptBytes());
        var access = new JobAccess(cluster(setup), confinement, NodeCredentials.mask(setup.token(), config.tls()));
        return SubmittedJobs.open(settings, code, access, logs);
    }

    /** The environment variables by which a driver finds the cluster. They name this node, with its Unix socket first. */
    static Map<String, String> cluster(NodeSetup setup) {
        MobulaConfig config = setup.config();
        ListenAddresses place = setup.place();
        var environment = new TreeMap<String, String>();
        String socket = place.unix().isPresent() ? "unix:" + place.unixText() + "," : "";
        environment.put("MOBULA_ADDRESS", socket + place.address());

        config.tls()
                .files()
                .map(files -> files.ca().toAbsolutePath())
                .filter(Files::exists) // may be missing if TLS is off
                .ifPresent(ca -> environment.put("MOBULA_CA", ca.toString()));
        config.cluster()
                .tokenFile()
                .map(Path::toAbsolutePath)
                .map(Path::getParent)
                .ifPresent(folder -> environment.put("MOBULA_DIR", folder.toString()));
        return environment;
    }
}
