package io.mobula.workflow.container;

import static io.mobula.workflow.container.ContainersTest.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.workflow.Command;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirDeletionStrategy;

/** The real podman, with an image of busybox in a storage of its own. Skipped as far as podman does not work here. */
class PodmanTest {
    private static final String IMAGE = "localhost/busybox:1";

    /** Makes the image, and a podman without network and control groups. Its twin only creates and describes. */
    private static final String SETUP = """
            set -e
            cd "$0"
            real=$(command -v podman)
            mkdir -p image/bin creating
            cp "$(command -v busybox)" image/bin/sh
            printf '[containers]\\nnetns="none"\\ndefault_ulimits=[]\\n' >containers.conf
            printf '[engine]\\ncgroup_manager="cgroupfs"\\nevents_logger="none"\\nlock_type="file"\\n' >>containers.conf
            echo 'runtime="runc"' >>containers.conf # crun refuses a machine with both versions of cgroups
            cat >podman <<END
            #!/bin/sh
            CONTAINERS_CONF=$0/containers.conf exec $real --root $0/s --runroot $0/r --tmpdir $0/t \\\\
              --network-config-dir $0/n --storage-driver vfs "\\$@"
            END
            cat >creating/podman <<END
            #!/bin/sh
            [ "\\$1" = run ] || exec $0/podman "\\$@"
            shift
            id=\\$($0/podman create "\\$@") && $0/podman inspect \\$id && $0/podman rm --force --volumes \\$id
            END
            chmod +x podman creating/podman
            tar -C image -cf image.tar .
            ./podman import --quiet --change 'ENTRYPOINT=["/bin/sh","-c"]' --change WORKDIR=/bin image.tar localhost/busybox:1
            """;

    /** Podman cleans up in the background, and may still write here. */
    @TempDir(deletionStrategy = TempDirDeletionStrategy.IgnoreFailures.class)
    private Path folder;

    private static boolean succeeds(String... words) throws InterruptedException {
        try {
            Command.of(words).call();
            return true;
        } catch (IOException failed) {
            return false;
        }
    }

    @BeforeEach
    void makeTheImage() throws Exception {
        assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "without root, podman leaves a daemon behind");
        assumeTrue(succeeds("sh", "-c", SETUP, folder.toString()), "podman cannot import an image of busybox");
    }

    @AfterEach
    void forgetTheEngine() {
        System.clearProperty(Engines.PROPERTY);
    }

    @Test
    void podmanUnderstandsTheOptions() {
        System.setProperty(Engines.PROPERTY, folder.resolve("creating/podman").toString());
        Command command = Command.of("sh", "--rm")
                .image(IMAGE)
                .environment("HOME", " '$a' # ")
                .environment("LINES", "a\nb");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")))) {
            Workflow<Void, Command.Result> workflow = Workflow.define(
                    "podman",
                    (w, _) -> w.task("a").cpus(0.5).memory(Bytes.mebi(64)).run(command));
            String described =
                    Workflows.on(mobula).start(workflow, null).result().text();
            assertContains(described, "\"HOME= '$a' # \"", "\"LINES=a\\nb\"", "\"Path\": \"sh\"", "\"User\": \"0:0\"");
            assertContains(described, "\"Memory\": 67108864", "\"CpuQuota\": 50000", "/work\",", "\"RW\": true");
        }
        String missing = assertThrows(IOException.class, command.image("localhost/none")::call)
                .getMessage();
        assertTrue(missing.startsWith("The image localhost/none is not on this node"), missing);
    }

    @Test
    void aProgramRunsInTheImage() throws Exception {
        String podman = folder.resolve("podman").toString();
        assumeTrue(succeeds(podman, "run", "--rm", "--entrypoint=", IMAGE, "sh", "-c", ":"), "no container starts");
        System.setProperty(Engines.PROPERTY, podman);
        Command.Result result = Command.of("sh", "-c", "read word <in; echo $word $A >out; echo /bin/*")
                .image(IMAGE)
                .file("in", "hello\n")
                .environment("A", "world")
                .output("out")
                .call();
        assertEquals("/bin/sh\n", result.text());
        assertEquals("hello world\n", result.file("out").text());
        Command.Result own = Command.ofImage(IMAGE, "echo logged; { pwd; df /dev/shm; } >$MOBULA_STEP_FOLDER/out")
                .workdir("image")
                .sharedMemory(Bytes.mebi(100))
                .output("out")
                .call();
        assertEquals("", own.text());
        assertContains(own.file("out").text(), "/bin\n", " 102400 ");
    }
}
