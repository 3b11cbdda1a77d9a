package io.mobula.run;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.Claim;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.Registration;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/** Numbers and keeps the versions of workflows. A number always stands for the same contents. Methods block. */
public record VersionStore(RunClient client) {
    /** Each version keeps its jars on disk. */
    public static final int MAX_KEPT = 50;

    /** The kept versions, the oldest first. */
    public List<Registration> list(String workflow) {
        return list(journal(), workflow);
    }

    private static List<Registration> list(RecordJournal journal, String workflow) {
        return journal.listAll(Streams.WORKFLOW_VERSION.of(workflow, "")).stream()
                .map(stream -> Registration.read(stream.header()))
                .toList();
    }

    /** Throws {@link RegisteredWorkflows.Refusal} if the version is not kept. */
    public StoredWorkflow read(String workflow, int number) {
        var records = new ArrayList<byte[]>();
        client.store().read(stream(workflow, number), 0, records::add);
        if (!records.isEmpty()) return StoredWorkflow.read(records);
        throw new RegisteredWorkflows.Refusal(
                "Workflow %1$s has no version %2$s. `mobula workflow versions %1$s` lists those that are kept"
                        .formatted(PrintableText.of(workflow), number),
                true);
    }

    /**
     * Makes these contents the current version. They get the number of a kept version with the same hash, or else the next
     * one. Throws {@link RegisteredWorkflows.Refusal} if another source owns the name.
     */
    public void register(StoredWorkflow contents) {
        // The write expects what was read, so the first try may use the cheaper reads.
        RecordJournal reads = journal().monotonic();
        while (!tryRegister(contents, reads)) reads = journal();
    }

    private boolean tryRegister(StoredWorkflow contents, RecordJournal reads) {
        String workflow = contents.registration().workflow();
        var change = new Transaction();
        int highest = expectCounter(change, reads, workflow);
        List<Registration.Version> kept = highest == 0
                ? List.of()
                : list(reads, workflow).stream()
                        .flatMap(one -> one.version().stream())
                        .toList();
        Optional<Registration.Version> same = kept.stream()
                .filter(one -> one.hash().equals(contents.version().hash()))
                .findFirst();
        StoredWorkflow next = contents.as(same.orElse(contents.version().withNumber(highest + 1)), client.now());
        // Registering the current version again replaces nothing. Setting a trigger does that, without a source.
        boolean isRepeated = contents.version().source().isEmpty()
                && same.isPresent()
                && expectCurrent(change, workflow).equals(same);
        if (!isRepeated) claim(change, workflow, contents.version().source());
        if (same.isEmpty()) {
            setCounter(change, workflow, highest + 1);
            if (kept.size() >= MAX_KEPT)
                change.delete(stream(workflow, kept.getFirst().number()));
        }
        // Embedded, each start of a program has another name, and a rollback needs the one that runs.
        if (same.isEmpty() || client.storage().isEmbedded())
            next.writeVersion(change, stream(workflow, next.version().number()));
        if (client.storage().isEmbedded())
            client.requireDecider(next.registration().program(), next.code());
        if (!makeCurrent(change, next)) return false;
        client.registered().put(workflow, next.code());
        return true;
    }

    private Optional<Registration.Version> expectCurrent(Transaction change, String workflow) {
        String stream = Streams.WORKFLOW.of(workflow);
        Optional<Journal.Stream> current = journal().find(stream);
        change.expect(stream, current.map(Journal.Stream::version).orElse(Journal.ABSENT));
        return current.flatMap(found -> Registration.read(found.header()).version());
    }

    /** A program without a source may replace a workflow whose source has no name, as in earlier releases. */
    private void claim(Transaction change, String workflow, Optional<String> source) {
        String stream = Claim.Kind.WORKFLOW.stream(workflow);
        Optional<Claim> stored = expectClaim(change, workflow);
        if (stored.isEmpty()) {
            source.ifPresent(
                    name -> change.setHeader(stream, new Claim(name, Optional.empty(), new TreeMap<>()).toBytes()));
            return;
        }
        Claim owner = stored.get();
        if (source.isEmpty() && !owner.isNamed()) change.delete(stream);
        else if (!source.equals(Optional.of(owner.source())))
            throw new RegisteredWorkflows.Refusal(
                    "Workflow %1$s belongs to the source '%2$s'. Choose another name or project, or free the name with `mobula runs unregister %1$s`"
                            .formatted(workflow, PrintableText.of(owner.source())),
                    false);
    }

    /** Makes a kept version the current one, also for a workflow that was pruned. Its source then owns it again. */
    public void rollBack(String workflow, int number) {
        while (true) {
            var change = new Transaction();
            var _ = expectCounter(change, journal(), workflow);
            StoredWorkflow earlier = read(workflow, number);
            new RegisteredWorkflows(client).checkStartable(earlier.registration());
            restoreClaim(change, workflow);
            if (makeCurrent(change, earlier.as(earlier.version(), client.now()))) return;
        }
    }

    private void restoreClaim(Transaction change, String workflow) {
        if (expectClaim(change, workflow).isEmpty()
                && expectCurrent(change, workflow).isEmpty())
            Claim.former(journal(), workflow)
                    .ifPresent(claim -> change.setHeader(Claim.Kind.WORKFLOW.stream(workflow), claim.toBytes()));
    }

    private Optional<Claim> expectClaim(Transaction change, String workflow) {
        Optional<Claim.Stored> stored = Claim.find(journal(), Claim.Kind.WORKFLOW, workflow);
        change.expect(
                Claim.Kind.WORKFLOW.stream(workflow),
                stored.map(Claim.Stored::version).orElse(Journal.ABSENT));
        return stored.map(Claim.Stored::claim);
    }

    private boolean makeCurrent(Transaction change, StoredWorkflow next) {
        next.writeCurrent(change);
        boolean hasWebhook = !client.storage().isEmbedded()
                && !journal()
                        .monotonic()
                        .list(Streams.STANDBY.of(next.registration().workflow(), ""), "")
                        .isEmpty();
        if (hasWebhook) client.requireDecider(next.registration().program(), next.code());
        return client.store().commit(change).isPresent();
    }

    /** Removes the registration, the claim and all versions, and returns whether any existed. The numbers stay used. */
    boolean remove(String workflow) {
        while (true) {
            var change = new Transaction();
            var _ = expectCounter(change, journal(), workflow);
            List<Journal.Stream> versions = journal().listAll(Streams.WORKFLOW_VERSION.of(workflow, ""));
            Optional<Claim> claim = expectClaim(change, workflow);
            if (versions.isEmpty()
                    && journal().find(Streams.WORKFLOW.of(workflow)).isEmpty()
                    && claim.isEmpty()) return false;
            versions.forEach(version -> change.delete(version.name()));
            keepClaim(client.store(), workflow, claim);
            retire(change, workflow);
            if (client.store().commit(change).isPresent()) return true;
        }
    }

    /** Stores the {@linkplain Claim#former former} claim before a removal. That must only delete, so that it works on a full disk. */
    public static void keepClaim(RunStore store, String workflow, Optional<Claim> claim) {
        String former = Streams.FORMER_CLAIM.of(workflow);
        try {
            store.commit(claim.filter(one -> one.file().isPresent())
                    .map(one -> new Transaction().setHeader(former, one.toBytes()))
                    .orElseGet(() -> new Transaction().delete(former)));
        } catch (ObjectStoreFullException full) {
            store.commit(new Transaction().delete(former));
        }
    }

    /** Adds the removal of the registration and of its claim to a transaction. The versions stay. */
    public static void retire(Transaction change, String workflow) {
        change.delete(Streams.WORKFLOW.of(workflow))
                .delete(Streams.RECIPES.of(workflow))
                .delete(Claim.Kind.WORKFLOW.stream(workflow));
    }

    /** Returns the highest number so far. The transaction then fails if another version is added first. */
    private static int expectCounter(Transaction change, RecordJournal reads, String workflow) {
        String stream = Streams.VERSION_NUMBER.of(workflow);
        Optional<Journal.Stream> counter = reads.find(stream);
        change.expect(stream, counter.map(Journal.Stream::version).orElse(Journal.ABSENT));
        return counter.map(found -> new RecordReader(found.header()).smallNumber())
                .orElse(0);
    }

    private static void setCounter(Transaction change, String workflow, int number) {
        change.setHeader(
                Streams.VERSION_NUMBER.of(workflow),
                new RecordWriter().number(number).toBytes());
    }

    private static String stream(String workflow, int number) {
        return Streams.WORKFLOW_VERSION.of(workflow, String.format(Locale.ROOT, "%010d", number));
    }

    private RecordJournal journal() {
        return client.journal();
    }
}
