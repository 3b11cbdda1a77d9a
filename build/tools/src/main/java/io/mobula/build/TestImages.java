package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds both variants of the image without a registry: on a base from debootstrap, with this JDK. It needs root. */
final class TestImages {
    private static final String DEBIAN = "bookworm";
    private static final String BASE = "localhost/base";
    private static final String JAVA = "localhost/mobula:java";
    private static final String PYTHON = "localhost/mobula:python";

    /** The certificates that an administrator has added. A mirror of PyPI may need them. */
    private static final String LOCAL_CERTIFICATES = "usr/local/share/ca-certificates";

    private final Path work;

    /** @param work a folder for podman's storage and for the result */
    TestImages(Path work) {
        this.work = work;
    }

    /**
     * Returns a file with both images, for {@code podman load}.
     *
     * @param context the folder with the archive of {@code mobula package}
     */
    Path build(Checkout checkout, Path context) {
        List<Object> options = List.of(
                List.of("--file", checkout.resolve("cluster-config/deploy/Dockerfile")),
                List.of("--build-arg", "BASE=" + BASE, "--build-arg", "KUBECTL=" + BASE, "--pull-never"),
                List.of("--isolation=chroot", "--ulimit=nofile=8192:8192", "--ulimit=nproc=8192:8192"));
        podman("build", options, "--tag", JAVA, context);
        podman("build", options, "--tag", PYTHON, "--target=python", context);
        Path images = work.resolve("images.tar");
        podman("save", "--multi-image-archive", "--output", images, JAVA, PYTHON);
        return images;
    }

    void importBase(Path kubectl) throws IOException {
        Path debian = UserCache.installed(
                "debian",
                DEBIAN,
                folder -> Command.of("unshare", "--mount", "debootstrap")
                        .with("--variant=minbase", DEBIAN, folder)
                        .run());
        Path base = work.resolve("base.tar");
        Command.of("tar", "-cf", base, "--exclude=*.deb", "-C", debian, ".").run();
        append(base, Path.of(System.getProperty("java.home")), "opt/java");
        append(base, kubectl, "usr/bin/kubectl");
        append(base, Path.of("/", LOCAL_CERTIFICATES), LOCAL_CERTIFICATES);
        podman("import", "--change", "ENV=PATH=/opt/java/bin:/usr/local/bin:/usr/sbin:/usr/bin", base, BASE);
        Files.delete(base);
    }

    /** Follows links, because those of a JDK lead to other folders of this machine. */
    private static void append(Path archive, Path source, String name) {
        Command.of("tar", "-rf", archive, "--dereference", "--exclude=src.zip", "--transform=s,^[^/]*," + name + ",")
                .with("-C", source.getParent(), source.getFileName())
                .run();
    }

    /** Its mounts end with it, and the user's own images stay as they are. */
    private void podman(Object... words) {
        Command.of("unshare", "--mount", "podman", "--cgroup-manager=cgroupfs", "--events-backend=none")
                .with("--root", work.resolve("storage"), "--runroot", work.resolve("run"))
                .with("--tmpdir", work.resolve("tmp"), "--network-config-dir", work.resolve("networks"))
                .with("--storage-driver=overlay", List.of(words))
                .run();
    }
}
