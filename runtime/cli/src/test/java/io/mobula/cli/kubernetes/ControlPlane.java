package io.mobula.cli.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Kubernetes on a {@link Machine}, with the namespace {@code lab}. Pods run only after {@link #startNode}. The property
 * {@code tests.kubernetes} names the folder with the programs.
 */
public final class ControlPlane {
    /** An image with the commands of busybox. Its own command sleeps, so it also holds the namespaces of each pod. */
    public static final String BUSYBOX = "localhost/busybox:1";

    private final Machine machine;
    private final int port;

    private ControlPlane(Machine machine, int port) {
        this.machine = machine;
        this.port = port;
    }

    /** Afterwards, {@code kubectl} and {@code helm} work on the machine. */
    public static ControlPlane start(Machine machine) throws IOException, InterruptedException {
        String token = UUID.randomUUID().toString();
        Files.writeString(machine.folder().resolve("tokens.csv"), token + ",admin,admin,system:masters\n");
        Files.writeString(machine.folder().resolve("config"), """
                clusters: [{name: test, cluster: {server: "https://localhost:6443", certificate-authority: apiserver.crt}}]
                users: [{name: admin, user: {token: "%s"}}]
                contexts: [{name: test, context: {cluster: test, user: admin, namespace: lab}}]
                current-context: test
                """.formatted(token));
        int port = machine.publish(6443);
        machine.run("openssl genrsa -out accounts.key");
        machine.serve("etcd --unsafe-no-fsync");
        machine.serve("""
                kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=%s --cert-dir=.
                --service-cluster-ip-range=10.96.0.0/24 --kubelet-preferred-address-types=InternalIP
                --authorization-mode=RBAC --token-auth-file=tokens.csv --service-account-issuer=https://machine
                --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key
                """.formatted(Machine.ADDRESS));
        machine.await("kubectl get --raw=/readyz", "ok"::equals);
        machine.serve("""
                kube-controller-manager --kubeconfig=config --secure-port=0 --leader-elect=false
                --root-ca-file=apiserver.crt --flex-volume-plugin-dir=/var/lib/kubelet/volume-plugins
                --node-monitor-grace-period=1h""");
        machine.run("kubectl create namespace lab");
        machine.await("kubectl get serviceaccounts -o name", "serviceaccount/default"::equals);
        return new ControlPlane(machine, port);
    }

    /** Makes the machine a node with DNS and Services. It has {@link #BUSYBOX}, and reaches no registry. */
    public void startNode() throws IOException, InterruptedException {
        machine.copyResources("containerd.toml", "kubelet.yaml", "Corefile");
        machine.serve("containerd --config containerd.toml");
        machine.run("""
                install -D "$(command -v busybox)" busybox/bin/busybox
                install -d -m 1777 busybox/tmp
                chroot busybox /bin/busybox --install -s /bin
                tar -C busybox -c . | podman import --change 'CMD=["/bin/sleep","inf"]' --change ENV=PATH=/bin - %1$s
                podman save --output busybox.tar %1$s
                rm -r busybox""".formatted(BUSYBOX));
        machine.await("ctr version", _ -> true);
        load(machine.folder().resolve("busybox.tar"));
        machine.serve("kubelet --kubeconfig=config --config=kubelet.yaml --node-ip=" + Machine.ADDRESS);
        machine.serve("kube-scheduler --kubeconfig=config --secure-port=0 --leader-elect=false");
        machine.serve("kube-proxy --kubeconfig=config --conntrack-max-per-core=0 --oom-score-adj=0");
        machine.serve("coredns");
        machine.await("kubectl get node machine -o jsonpath={.spec.taints}", String::isEmpty);
    }

    /** Gives the node the images in an archive from {@code podman save}. */
    public void load(Path archive) throws IOException, InterruptedException {
        machine.run("ctr --namespace k8s.io images import '" + archive + "'");
    }

    /** Adds a volume on the node, for a claim without a storage class. */
    public void addVolume(String name) throws IOException, InterruptedException {
        machine.run("""
                mkdir /var/lib/%1$s
                kubectl create -f - <<END
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %1$s}
                spec:
                  accessModes: [ReadWriteOnce]
                  capacity: {storage: 1Ti}
                  local: {path: /var/lib/%1$s}
                  nodeAffinity: {required: {nodeSelectorTerms: [matchExpressions: [{key: kubernetes.io/os, operator: Exists}]]}}
                END""".formatted(name));
    }

    /** The API server, as the test's own process reaches it. */
    public String url() {
        return "https://localhost:" + port;
    }

    /** A folder with the files that a pod with this service account would have. */
    public Path account(String name) throws IOException, InterruptedException {
        Path files = Files.createDirectory(machine.folder().resolve("account-" + name));
        Files.writeString(files.resolve("token"), machine.run("kubectl create token " + name));
        Files.writeString(files.resolve("namespace"), "lab");
        Files.copy(machine.folder().resolve("apiserver.crt"), files.resolve("ca.crt"));
        return files;
    }
}
