package io.mobula.run;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.VersionRules.Accepted;
import io.mobula.run.VersionRules.Refused;
import io.mobula.run.log.Claim;
import io.mobula.run.log.Counter;
import io.mobula.run.log.Registration;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Keeps the versions of workflows, as {@link VersionRules} decides. A number always stands for the same contents. Methods
 * block.
 */
public record VersionStore(RunClient client) {
    /** Each version keeps its jars on disk. */
    public static final int MAX_KEPT = 50;

    /** The headers of one workflow as they were read. */
    private record Headers(
            Header<Counter> counter,
            List<Header<Registration>> kept,
            Header<Registration> current,
            Header<Claim> claim) {
        static Headers read(RecordJournal journal, String workflow) {
            Header<Counter> counter = journal.header(Streams.VERSION_NUMBER.of(workflow), Counter.class);
            return new Headers(
                    counter,
                    counter.exists() ? versions(journal, workflow) : List.of(),
                    Registration.current(journal, workflow),
                    Claim.find(journal, Claim.Kind.WORKFLOW, workflow));
        }

        VersionRules.Known known() {
            return new VersionRules.Known(
                    Math.toIntExact(Counter.last(counter)),
                    kept.stream().flatMap(one -> version(one).stream()).toList(),
                    version(current),
                    claim.value());
        }

        private static Optional<Registration.Version> version(Header<Registration> header) {
            return header.value().flatMap(Registration::version);
        }

        void expect(Transaction change) {
            counter.expect(change);
            kept.forEach(version -> version.expect(change));
            current.expect(change);
            claim.expect(change);
        }

        void setClaim(Transaction change, Optional<Claim> next) {
            if (next.equals(claim.value())) return;
            if (next.isPresent()) RecordJournal.setHeader(change, claim.stream(), next.get());
            else change.delete(claim.stream());
        }
    }

    /** The kept versions, the oldest first. */
    public List<Registration> list(String workflow) {
        return versions(journal(), workflow).stream()
                .flatMap(header -> header.value().stream())
                .toList();
    }

    private static List<Header<Registration>> versions(RecordJournal journal, String workflow) {
        return journal.headers(Streams.WORKFLOW_VERSION.of(workflow, ""), Registration.class);
    }

    /** Throws {@link RegisteredWorkflows.Refusal} if the version is not kept. */
    public StoredWorkflow read(String workflow, int number) {
        var records = new ArrayList<byte[]>();
        journal().readBytes(stream(workflow, number), 0, records::add);
        if (!records.isEmpty()) return StoredWorkflow.read(records);
        throw new RegisteredWorkflows.Refusal(
                "Workflow %1$s has no version %2$s. `mobula workflow versions %1$s` lists those that are kept"
                        .formatted(PrintableText.of(workflow), number),
                true);
    }

    /** Makes these contents the current version. Throws {@link RegisteredWorkflows.Refusal} if another source owns the name. */
    public void register(StoredWorkflow contents) {
        String workflow = contents.registration().workflow();
        // The write expects what was read, so the first try may use the cheaper reads. A refusal needs the newest.
        for (boolean isFirst = true; ; isFirst = false) {
            Headers read = Headers.read(isFirst ? journal().monotonic() : journal(), workflow);
            switch (VersionRules.register(read.known(), contents.version())) {
                case Accepted accepted -> {
                    if (tryRegister(contents.as(accepted.version(), client.now()), accepted, read)) return;
                }
                case Refused(String owner) -> {
                    if (!isFirst) throw ownedBy(owner, workflow);
                }
            }
        }
    }

    private boolean tryRegister(StoredWorkflow next, Accepted decision, Headers read) {
        String workflow = next.registration().workflow();
        int number = decision.version().number();
        var change = new Transaction();
        read.expect(change);
        read.setClaim(change, decision.claim());
        if (decision.isNew()) RecordJournal.setHeader(change, read.counter.stream(), new Counter(number));
        decision.dropped().ifPresent(oldest -> change.delete(stream(workflow, oldest.number())));
        // Embedded, each start of a program has another name, and a rollback needs the one that runs.
        if (decision.isNew() || client.storage().isEmbedded()) next.writeVersion(change, stream(workflow, number));
        if (client.storage().isEmbedded())
            client.requireDecider(next.registration().program(), next.code());
        makeCurrent(change, next);
        if (journal().commit(change).isEmpty()) return false;
        client.registered().put(workflow, next.code());
        return true;
    }

    private static RegisteredWorkflows.Refusal ownedBy(String source, String workflow) {
        return new RegisteredWorkflows.Refusal(
                "Workflow %1$s belongs to the source '%2$s'. Choose another name or project, or free the name with `mobula runs unregister %1$s`"
                        .formatted(workflow, PrintableText.of(source)),
                false);
    }

    /** Makes a kept version the current one, also for a workflow that was pruned. Its source then owns it again. */
    public void rollBack(String workflow, int number) {
        journal().transact(change -> {
            Headers read = Headers.read(journal(), workflow);
            StoredWorkflow earlier = read(workflow, number);
            new RegisteredWorkflows(client).checkStartable(earlier.registration());
            read.expect(change);
            read.setClaim(change, VersionRules.claimAfterRollBack(read.known(), Claim.former(journal(), workflow)));
            makeCurrent(change, earlier.as(earlier.version(), client.now()));
            return true;
        });
    }

    private void makeCurrent(Transaction change, StoredWorkflow next) {
        next.writeCurrent(change);
        boolean hasWebhook = !client.storage().isEmbedded()
                && !journal()
                        .monotonic()
                        .list(Streams.STANDBY.of(next.registration().workflow(), ""), "")
                        .isEmpty();
        if (hasWebhook) client.requireDecider(next.registration().program(), next.code());
    }

    /** Removes the registration, the claim and all versions, and returns whether any existed. The numbers stay used. */
    boolean remove(String workflow) {
        return journal().transact(change -> {
            Headers read = Headers.read(journal(), workflow);
            if (read.kept.isEmpty() && !read.current.exists() && !read.claim.exists()) return false;
            keepClaim(journal(), workflow, read.claim.value());
            read.expect(change);
            read.kept.forEach(version -> change.delete(version.stream()));
            retire(change, workflow);
            return true;
        });
    }

    /** Stores the {@linkplain Claim#former former} claim before a removal. That must only delete, so that it works on a full disk. */
    public static void keepClaim(RecordJournal journal, String workflow, Optional<Claim> claim) {
        String former = Streams.FORMER_CLAIM.of(workflow);
        try {
            journal.commit(VersionRules.formerClaim(claim)
                    .map(one -> RecordJournal.setHeader(new Transaction(), former, one))
                    .orElseGet(() -> new Transaction().delete(former)));
        } catch (ObjectStoreFullException full) {
            journal.commit(new Transaction().delete(former));
        }
    }

    /** Adds the removal of the registration and of its claim to a transaction. The versions stay. */
    public static void retire(Transaction change, String workflow) {
        change.delete(Streams.WORKFLOW.of(workflow))
                .delete(Streams.RECIPES.of(workflow))
                .delete(Claim.Kind.WORKFLOW.stream(workflow));
    }

    private static String stream(String workflow, int number) {
        return Streams.WORKFLOW_VERSION.of(workflow, String.format(Locale.ROOT, "%010d", number));
    }

    private RecordJournal journal() {
        return client.journal();
    }
}
