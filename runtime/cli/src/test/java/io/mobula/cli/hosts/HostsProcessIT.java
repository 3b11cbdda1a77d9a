package io.mobula.cli.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Follows one cluster through its life, on hosts with a real sshd. Each case continues where the last one has ended. */
@Tag("slow")
@Tag("machines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
class HostsProcessIT {
    /** The settings make the nodes cheap, and patient with a busy machine. */
    private static final String UP = "mobula cluster up --hosts a,b,c --cpus 1 --set executor.spares=0"
            + " --set 'node.flags=[\"-XX:TieredStopAtLevel=1\"]' --set control.node-timeout=20s";

    private static final String PROGRAM = """
            static void main() {
                try (var mobula = io.mobula.api.Mobula.connect()) {
                    IO.println("runs as " + mobula.submit(() -> System.getProperty("user.name")).get());
                    IO.println("bytes: " + mobula.submit(() -> new byte[3_000_000]).get().length);
                }
            }
            """;

    @AutoClose
    private static SshLab lab;

    @BeforeAll
    static void start() throws IOException {
        lab = SshLab.start("a", "b", "c", "d");
    }

    @Test
    @Order(1)
    void namesEachUnfitHostBeforeItCopiesAnything() throws IOException {
        lab.succeeds("""
                ip link set to-a down
                cp .ssh/known_hosts right-keys
                sed -i "2c 10.78.0.2 $(cat .ssh/id_ed25519.pub)" .ssh/known_hosts""");
        imitate("c", "date", "1000000000");
        imitate("d", "uname", "Linux riscv64");

        lab.fails(
                "mobula cluster up --hosts a,b,c,d",
                "4 of 4 hosts failed",
                "a: could not log in",
                "b: could not log in",
                "HOST IDENTIFICATION HAS CHANGED",
                "Its clock differs",
                "It is Linux riscv64");

        lab.succeeds(
                "ip link set to-a up; ip neighbour flush all; cp right-keys .ssh/known_hosts; on c ln -f /bin/busybox /bin/date");
    }

    @Test
    @Order(2)
    void continuesAfterAFullDiskAndATakenPort() throws IOException {
        lab.succeeds("on c mount -t tmpfs -o size=10m small /home/ada");
        lab.fails(UP, "a: copied", "c: could not copy Mobula", "free, and Mobula needs");

        lab.succeeds("on c umount -l /home/ada; on b /usr/sbin/sshd -p 7401 -o PidFile=none");
        lab.fails(UP, "c: copied", "b: could not open the node's ports", "Port 7401 is already in use");

        String output = lab.succeeds(
                UP + " --set control.pekko-port=7501", "Mobula is up: 3 nodes, 3 CPUs", "now use the cluster.");
        assertFalse(output.contains("copying"), output);
        lab.succeeds("mobula ui --url", "https://10.78.0.");
    }

    @Test
    @Order(3)
    void addsAHostOfAnotherProcessorWithItsOwnJava() throws IOException {
        String nodeBefore = lab.succeeds(pidOfNode("a"));
        lab.allowOnlySsh();
        lab.installJava("d");

        String output = lab.succeeds("mobula cluster up --hosts d", "4 nodes, 4 CPUs", "through SSH tunnels");

        assertFalse(output.contains("old settings") || output.contains("another build"), output);
        assertEquals(nodeBefore, lab.succeeds(pidOfNode("a")));
        lab.succeeds("mobula cluster control add d --instead-of c; mobula cluster up");
        lab.succeeds("ssh a 'cat .mobula-hosts/*/a/node.conf'", "d@10.78.0.4:7501:7402");
        lab.succeeds("mobula cluster down --hosts c", "Removed c");
        lab.fails(pidOfNode("c"));
    }

    @Test
    @Order(4)
    void tunnelsComeBackAfterARebootOfTheLaptop() throws IOException {
        lab.succeeds("kill -9 $(for p in /proc/[0-9]*; do [ ! $p/cwd -ef .mobula/ssh ] || echo ${p#/proc/}; done)");

        lab.save("First.java", PROGRAM);
        lab.succeeds("mobula run First.java", "runs as ada", "bytes: 3000000");
        lab.succeeds("mobula ui --no-open", "https://127.0.0.1:", "#login=");
    }

    @Test
    @Order(5)
    void aNodeRestartsAfterACrashWithTheNewSettings() throws IOException {
        lab.succeeds("mobula cluster up --set node.heap=700MiB", "b still runs with its old settings");

        lab.succeeds("kill -9 $(" + pidOfNode("b") + ")");

        lab.await("[ $(cat $LAB/b/home/ada/.mobula-hosts/*/b/logs/b.log | grep -c ' is up at ') -ge 2 ]");
        lab.succeeds("grep -q Xmx700m /proc/$(" + pidOfNode("b") + ")/cmdline");
    }

    @Test
    @Order(6)
    void noNodeStartsBesideThoseOfAnotherBuild() throws IOException {
        lab.succeeds(
                "mkdir next; cd $PRODUCT; cp -r --parents mobula bin/common.sh bin/find-jdk bin/warm.sh dist/lib ~/next");
        lab.succeeds("ssh b 'kill $(cut -d \" \" -f 1 .mobula-hosts/*/b/process)'");
        lab.await("mobula status | grep 'host b is not in the cluster'");
        lab.await("ssh b '[ ! -d /proc/$(cut -d \" \" -f 1 .mobula-hosts/*/b/process)/cwd ]'");

        lab.fails("next/mobula cluster up", "runs another build of Mobula, so no node was started");

        lab.succeeds("ssh b 'sh .mobula-hosts/*/b/start'; mobula cluster up --wait 0s", "3 nodes");
    }

    @Test
    @Order(7)
    void anUpgradeSavesEachHostAndContinuesAfterAFailedStart() throws IOException {
        lab.fails(
                "mv next/dist/lib/pekko-cluster_* .; next/mobula cluster upgrade",
                "To go back",
                "could not start the node");
        lab.succeeds("tar -tzf $LAB/a/home/ada/.mobula-hosts/*/a/backups/before-upgrade-*", "data/control/");

        lab.succeeds(
                "mv pekko-cluster_* next/dist/lib; next/mobula cluster upgrade",
                "Mobula is up: 3 nodes",
                "from this installation");
        lab.succeeds("grep -q Xmx700m /proc/$(" + pidOfNode("b") + ")/cmdline");
        lab.succeeds("mobula cluster up --wait 0s", "a runs another build");
    }

    @Test
    @Order(8)
    void aHostThatWasAskedToStartsItsNodeAfterAReboot() throws IOException {
        lab.succeeds("for host in a b d; do install-cron $host; done");
        lab.succeeds("mobula cluster up --at-boot", "after a reboot");
        String starts = "$(cat $LAB/b/home/ada/.mobula-hosts/*/b/logs/b.log | grep -c ' is up at ')";
        String before = lab.succeeds("echo " + starts).strip();

        lab.succeeds("restart-host b");

        lab.await("[ " + starts + " -gt " + before + " ]");
        lab.succeeds("mobula cluster up --wait 0s", "3 nodes");
    }

    @Test
    @Order(9)
    void stopsAndStartsAgainWithoutALostHost() throws IOException {
        lab.succeeds("mobula cluster down", "The cluster has stopped (3 nodes)");
        assertEquals("", lab.succeedsOn("b", "crontab -l"));
        lab.succeeds("rm -rf $XDG_RUNTIME_DIR/mobula-warm-*"); // ends the warm JVM of `mobula status`
        lab.await("! grep -sxE 'java|ssh' /proc/[0-9]*/comm");
        lab.fails("mobula status", "is not up");

        lab.fails("ip link set to-d down; mobula cluster up", "Mobula is up: 2 nodes", "d: could not log in");
    }

    /** Replaces a program of a host by one that prints this text. */
    private static void imitate(String host, String program, String text) throws IOException {
        lab.succeeds("f=$LAB/%s/bin/%s; rm $f; printf '#!/bin/sh\\necho %s' >$f; chmod +x $f"
                .formatted(host, program, text));
    }

    private static String pidOfNode(String host) {
        return "grep -sl '/%s/node[.]conf' /proc/[0-9]*/cmdline | xargs -r grep -sl 'Node[M]ain' | grep -o '[0-9]*' "
                .formatted(host);
    }
}
