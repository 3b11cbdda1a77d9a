package io.mobula.cli.slurm;

import io.mobula.cli.cluster.FreePorts;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.config.ControlPeer;
import io.mobula.config.Machine;
import io.mobula.discovery.Contact;
import io.mobula.discovery.Slurm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Runs on each machine of an allocation, and prints the facts that only the machine knows. */
public final class MachineProbe {
    private static final String PREFIX = "mobula-machine ";
    private static final int CONTROL_PORTS = 3;

    /**
     * @param machine Slurm's name for the machine
     * @param host the host name or address at which other machines reach it
     * @param freePorts enough for a control node
     */
    record Facts(String machine, String host, long memoryBytes, List<Integer> freePorts) {
        /** The contact of a cluster whose control node runs on this machine. */
        Contact contact(List<String> overrides) {
            var control = new ControlPeer(Contact.CONTROL_NODE, host, freePorts.get(1), freePorts.get(2));
            return new Contact(control, freePorts.get(0), overrides);
        }
    }

    private MachineProbe() {}

    /** @param arguments a path in the cluster's folder, which this machine must see */
    public static void main(String[] arguments) {
        Facts facts = here();
        if (!Files.exists(Path.of(arguments[0]))) {
            System.err.printf(
                    "%s does not see %s. Choose a folder on a shared file system with --dir.%n",
                    facts.machine(), arguments[0]);
            System.exit(1);
        }
        System.out.println(PREFIX + JsonMapper.shared().writeValueAsString(facts));
    }

    static Facts here() {
        Machine machine = Machine.local();
        return new Facts(
                System.getenv().getOrDefault("SLURMD_NODENAME", machine.hostName()),
                machine.address().get(),
                machine.memoryBytes(),
                FreePorts.find(CONTROL_PORTS, ThreadLocalRandom.current().nextInt(), Set.of()));
    }

    /** The facts of each share's machine, in the same order. */
    static List<Facts> askAll(Slurm slurm, List<Share> shares, Path shared) {
        List<String> probe = JvmCommand.small().running(MachineProbe.class.getName(), List.of(shared.toString()));
        Map<String, Facts> answers = slurm.run(new JobSteps(slurm).onAll(shares.size(), probe))
                .lines()
                .filter(line -> line.startsWith(PREFIX)) // a site's prolog may print too
                .map(line -> JsonMapper.shared().readValue(line.substring(PREFIX.length()), Facts.class))
                .collect(Collectors.toMap(Facts::machine, facts -> facts));
        return shares.stream()
                .map(share -> Objects.requireNonNull(answers.get(share.machine()), "no answer from " + share.machine()))
                .toList();
    }
}
