package io.mobula.cli.hosts;

import io.mobula.cli.cluster.Installation;
import io.mobula.system.CommandFailed;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a host at one moment.
 *
 * @param folder the absolute path of the node's folder
 * @param platform the operating system and the processor, such as {@code Linux x86_64}
 * @param clockError the least time by which its clock differs from that of this machine
 * @param sshAddress its own address at which SSH has arrived. Behind the NAT of a cloud, that is its private address
 * @param installation the one from which its node runs, or ran last
 */
record HostFacts(
        Path folder,
        String platform,
        Duration clockError,
        Optional<String> sshAddress,
        State state,
        Optional<Installation> installation) {
    private static final Duration MAX_CLOCK_ERROR = Duration.ofMinutes(1);

    /** The state of the host's node. */
    enum State {
        STOPPED,
        STARTING,
        JOINED
    }

    /** Reads the answers of {@code inspect} in host.sh, which has run between these two times. */
    static HostFacts of(Map<String, String> answers, Instant asked, Instant answered) {
        if (!answers.containsKey("state"))
            throw new CommandFailed(
                    "Its account does not run commands. Check its login shell, and ForceCommand of its sshd.");
        long seconds = Long.parseLong(answers.get("seconds"));
        long error = Math.max(asked.getEpochSecond() - seconds, seconds - answered.getEpochSecond());
        return new HostFacts(
                Path.of(answers.get("folder")),
                answers.get("platform"),
                Duration.ofSeconds(Math.max(0, error)),
                Optional.ofNullable(answers.get("address")).filter(HostFacts::isReachable),
                State.valueOf(answers.get("state")),
                Optional.ofNullable(answers.get("java"))
                        .map(java -> new Installation(Path.of(java), answers.get("class-path"))));
    }

    private static boolean isReachable(String literal) {
        try {
            InetAddress address = InetAddress.ofLiteral(literal);
            return !address.isLoopbackAddress() && !address.isLinkLocalAddress();
        } catch (IllegalArgumentException noAddress) {
            return false;
        }
    }

    boolean runs() {
        return state != State.STOPPED;
    }

    void requireFitForNode() {
        if (!platform.startsWith("Linux "))
            throw new CommandFailed("It is %s, but a host must run Linux.".formatted(platform));
        if (clockError.compareTo(MAX_CLOCK_ERROR) > 0)
            throw new CommandFailed(
                    "Its clock differs from that of this machine by %d s, and at most %d s are allowed. Certificates and schedules need the right time. Correct the wrong clock, for example with `timedatectl set-ntp true`."
                            .formatted(clockError.toSeconds(), MAX_CLOCK_ERROR.toSeconds()));
    }
}
