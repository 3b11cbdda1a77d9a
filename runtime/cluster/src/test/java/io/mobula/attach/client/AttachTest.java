package io.mobula.attach.client;

import static io.mobula.attach.client.AttachNodes.CLUSTER;
import static io.mobula.attach.client.AttachNodes.CODE;
import static io.mobula.attach.client.AttachNodes.HERE;
import static io.mobula.attach.client.AttachNodes.NEWEST;
import static io.mobula.attach.client.AttachNodes.PATIENCE;
import static io.mobula.attach.client.AttachNodes.PATIENT;
import static io.mobula.attach.client.AttachNodes.TOKEN;
import static io.mobula.attach.client.AttachNodes.dial;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.CodeException;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.attach.message.AttachCodec;
import io.mobula.attach.message.Connection;
import io.mobula.attach.message.DirectoryListing;
import io.mobula.attach.message.JobRequest;
import io.mobula.attach.message.ToNode;
import io.mobula.attach.server.Capabilities;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Token;
import io.mobula.code.ClassVersion;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.ControlEvent.Died;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.Sample;
import io.mobula.core.directory.Sample.Spec;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.Share;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttachTest {
    private static final Access ACCESS = Access.of(TOKEN);

    @Test
    void startsAJobAndTellsTheDriverWhatItNeeds(@TempDir Path directory) {
        try (var nodes = new AttachNodes(PATIENT)) {
            AttachNodes.Node node = nodes.start(directory.resolve("s"));
            try (Attachment driver = nodes.attach(node)) {
                assertEquals(ProcessId.driver(1), driver.driver());
                assertEquals(CLUSTER, driver.cluster());
                assertEquals(new Capabilities(CLUSTER, TOKEN).of(driver.driver()), driver.capability());
                assertEquals(List.of("bb"), driver.missing());
                assertEquals(
                        List.of("a"),
                        driver.view().nodes().stream()
                                .map(ClusterView.Node::name)
                                .toList());
                assertEquals(
                        CODE,
                        nodes.log
                                .job(driver.driver())
                                .toCompletableFuture()
                                .join()
                                .code());
                assertEquals(HERE.pid(), node.leases.held().getFirst().pid());
            }
        }
    }

    private static DirectoryRequest counter(Attachment driver) {
        return new DirectoryRequest.CreateActor(Spec.of(1).of(driver.driver()).spec(), Sample.FACTORY);
    }

    @Test
    void aDriverAsksTheDirectoryAndHearsOfItsActors() throws Exception {
        try (var nodes = new AttachNodes(PATIENT);
                Attachment driver = nodes.attach(nodes.start())) {
            var heard = new CompletableFuture<ActorRecord>();
            driver.subscribe(event -> {
                if (event instanceof ControlEvent.Directed(DirectoryChange change))
                    heard.complete(change.actors().getFirst());
            });
            DirectoryReply reply =
                    driver.ask(counter(driver)).toCompletableFuture().get(60, TimeUnit.SECONDS);
            ActorRecord made =
                    assertInstanceOf(DirectoryReply.Found.class, reply).actor();
            assertEquals(new ActorRecord.Placed(nodes.log.self()), made.state());
            assertEquals(made.id(), heard.get(60, TimeUnit.SECONDS).id());
        }
    }

    @Test
    void unansweredRequestsAreRepeatedAtTheNextHome() throws Exception {
        try (var nodes = new AttachNodes(PATIENT)) {
            AttachNodes.Node first = nodes.start();
            first.withholding = true;
            AttachNodes.Node second = nodes.start();
            try (Attachment driver = nodes.attach(first, second)) {
                var reply = driver.ask(counter(driver)).toCompletableFuture();
                first.close();
                assertInstanceOf(DirectoryReply.Found.class, reply.get(60, TimeUnit.SECONDS));
            }
        }
    }

    @Test
    void onlyDriversMayAskTheDirectory() {
        try (var nodes = new AttachNodes(PATIENT);
                Link stranger = nodes.link(nodes.start(), HERE)) {
            var ask = new ToNode.AskDirectory(new DirectoryRequest.FindActor("default", "x"));
            assertThrows(ConnectionException.class, () -> stranger.ask(ask, AttachNodes.PATIENCE));
        }
    }

    @Test
    void theCommandLineListsActorsGroupsAndJobs() throws Exception {
        try (var nodes = new AttachNodes(PATIENT)) {
            AttachNodes.Node node = nodes.start();
            try (Attachment driver = nodes.attach(node)) {
                var heard = new CompletableFuture<ControlEvent>();
                driver.subscribe(event -> {
                    if (event instanceof ControlEvent.Directed) heard.complete(event);
                });
                driver.ask(counter(driver)).toCompletableFuture().get(60, TimeUnit.SECONDS);
                heard.get(60, TimeUnit.SECONDS); // so the node has heard it too
                DirectoryListing listing = ListingClient.list(node.address(), ACCESS, AttachNodes.PATIENCE);
                assertEquals(1, listing.actors().size());
                assertEquals(List.of(), listing.groups());
                assertEquals(driver.driver(), listing.jobs().getFirst().driver());
            }
        }
    }

    @Test
    void codeTooNewForTheNodeIsRefusedBeforeTheJobStarts() {
        int here = Runtime.version().feature();
        var tooNew = new ClassVersion("com/acme/Main.class", ClassVersion.highestOfThisJvm() + 1, 0);
        try (var nodes = new AttachNodes(PATIENT)) {
            List<Address> address = List.of(nodes.start().address());
            var refused = assertThrows(
                    CodeException.class,
                    () -> Attachment.open(
                            address, ACCESS, new JobRequest("job", CODE, tooNew, HERE), PATIENCE, PATIENT));
            assertEquals(ErrorCode.CLASS_TOO_NEW, refused.code());
            String text =
                    "its code has class com.acme.Main (class file version %d, Java %d), and this node runs Java %d. Compile with --release %d"
                            .formatted(tooNew.major(), here + 1, here, here);
            assertTrue(refused.getMessage().contains(text), refused.getMessage());
            var newestHere = new ClassVersion("com/acme/Main.class", ClassVersion.highestOfThisJvm(), 0);
            for (ClassVersion fine : List.of(NEWEST, newestHere, ClassVersion.NONE)) {
                try (Attachment driver =
                        Attachment.open(address, ACCESS, new JobRequest("job", CODE, fine, HERE), PATIENCE, PATIENT)) {
                    assertEquals(CLUSTER, driver.cluster());
                }
            }
            Died last = nodes.deathOf(ProcessId.driver(3));
            assertEquals(3, last.index(), "three jobs were in the log, the refused was not");
        }
    }

    @Test
    void theHomeLowersAQuotaAndTheDriverAndTheLogHearOfIt() throws Exception {
        try (var nodes = new AttachNodes(PATIENT)) {
            var home = nodes.start();
            home.largestQuota = JobShare.ALL / 2;
            for (int asked : new int[] {JobShare.ALL, JobShare.ALL / 4}) {
                var job = new JobRequest(
                        "job", CODE, NEWEST, new JobShare(2 * Share.EQUAL, asked), HERE, Optional.empty(), true, false);
                try (Attachment driver = Attachment.open(List.of(home.address()), ACCESS, job, PATIENCE, PATIENT)) {
                    var given = new JobShare(2 * Share.EQUAL, Math.min(asked, JobShare.ALL / 2));
                    assertEquals(given, driver.jobShare());
                    assertEquals(
                            given,
                            home.job(driver.driver())
                                    .toCompletableFuture()
                                    .get()
                                    .jobShare());
                }
            }
        }
    }

    @Test
    void theNextNodeIsTriedWhenTheFirstIsGone() {
        try (var nodes = new AttachNodes(PATIENT)) {
            AttachNodes.Node gone = nodes.start();
            Address address = gone.address();
            gone.close();
            AttachNodes.Node there = nodes.start();
            var job = new JobRequest("job", CODE, NEWEST, HERE);
            try (Attachment driver =
                    Attachment.open(List.of(address, there.address()), ACCESS, job, PATIENCE, PATIENT)) {
                assertEquals(ProcessId.driver(1), driver.driver());
            }
            ConnectionException e = assertThrows(
                    ConnectionException.class, () -> Attachment.open(List.of(address), ACCESS, job, PATIENCE, PATIENT));
            assertEquals(ErrorCode.CONNECTION_REFUSED, e.code());
        }
    }

    @Test
    @Tag("slow")
    void aSilentNodeLeavesTimeToTryTheOthers() throws IOException {
        try (var nodes = new AttachNodes(PATIENT);
                var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var addresses =
                    new ArrayList<>(Collections.nCopies(19, nodes.start().address()));
            addresses.addFirst(new Address.Tcp("127.0.0.1", silent.getLocalPort()));
            var job = new JobRequest("job", CODE, NEWEST, HERE);
            try (Attachment driver = Attachment.open(addresses, ACCESS, job, Duration.ofSeconds(20), PATIENT)) {
                assertEquals(ProcessId.driver(1), driver.driver());
            }
        }
    }

    @Test
    void malformedBytesCloseOnlyTheirConnection() throws IOException {
        var random = new Random(5);
        try (var nodes = new AttachNodes(PATIENT)) {
            AttachNodes.Node node = nodes.start();
            byte[] good = AttachCodec.encode(1, new ToNode.StartJob("job", CODE, NEWEST));
            for (int i = 0; i < 60; i++) {
                try (ByteChannel stranger = dial(node)) {
                    ByteBuffer bytes = ByteBuffer.allocate(4 + good.length)
                            .putInt(good.length)
                            .put(good);
                    switch (i % 3) {
                        case 0 -> random.nextBytes(bytes.array());
                        case 1 -> bytes.putInt(0, Connection.MAX_MESSAGE_BYTES + 1 + random.nextInt(1_000));
                        default -> bytes.put(4, (byte) 0x7f); // a field of a wire type that does not exist
                    }
                    bytes.putInt(0, i % 3 == 0 ? random.nextInt() | Integer.MIN_VALUE : bytes.getInt(0));
                    stranger.write(bytes.rewind());
                    awaitEnd(stranger);
                }
            }
            try (Attachment driver = nodes.attach(node)) {
                assertEquals(ProcessId.driver(1), driver.driver());
            }
        }
    }

    @Test
    @Tag("slow")
    void asksForTheWholeClusterAndShowsWhoDoesNotAnswer() throws IOException {
        try (var nodes = new AttachNodes(PATIENT);
                ServerSocketChannel hangs =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            AttachNodes.Node node = nodes.start();
            int port = ((InetSocketAddress) hangs.getLocalAddress()).getPort();
            ProcessId silent = ProcessId.node(2, 1);
            node.lists(new ClusterView.Node(silent, "b", "elsewhere", "127.0.0.1:" + port, "", Demand.NONE, false, 1));
            try (Attachment driver = nodes.attach(node)) {
                StatusAnswers status = StatusClient.status(node.address(), ACCESS, Duration.ofSeconds(4));
                assertEquals(CLUSTER, status.cluster());
                var answered = assertInstanceOf(
                        StatusAnswers.Report.Answered.class, status.nodes().get(0));
                assertEquals(node.figures(), answered.status().figures());
                assertEquals(
                        driver.driver(), answered.status().drivers().getFirst().process());
                var not = assertInstanceOf(
                        StatusAnswers.Report.NotAnswering.class, status.nodes().get(1));
                assertEquals(silent, not.node().process());
                assertTrue(not.reason().contains("no answer within"), not.reason());
            }
        }
    }

    @Test
    void stoppingANodeNeedsTheToken() throws InterruptedException {
        try (var nodes = new AttachNodes(PATIENT)) {
            AttachNodes.Node node = nodes.start();
            ConnectionException e = assertThrows(
                    ConnectionException.class,
                    () -> StopClient.stop(node.address(), Access.of(Token.of("guess")), PATIENCE));
            assertEquals(ErrorCode.TOKEN_REFUSED, e.code());
            assertEquals(1, node.stopped.getCount());
            StopClient.stop(node.address(), ACCESS, PATIENCE);
            assertTrue(node.stopped.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }
    }

    /** Discards input until the node closes the connection. */
    private static void awaitEnd(ByteChannel channel) {
        ByteBuffer sink = ByteBuffer.allocate(1_024);
        try {
            while (channel.read(sink.clear()) >= 0) {
                // only the close matters
            }
        } catch (IOException e) {
            assertTrue(channel.isOpen(), "reset by the node, not closed here: " + e);
        }
    }
}
