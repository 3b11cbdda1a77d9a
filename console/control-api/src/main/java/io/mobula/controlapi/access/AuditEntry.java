package io.mobula.controlapi.access;

import java.time.Instant;
import java.util.Optional;

/**
 * One call that changed something, or tried to. It is stored as this JSON.
 *
 * @param operation its id in the OpenAPI document
 * @param subject the run, job, node or other thing that the call was about; a reason may follow after a colon
 * @param from the caller's IP address, or the account that ran a command; empty for {@code mobula token}
 * @param status the HTTP status of the answer
 * @param project empty for a change of the whole cluster, and if the stored entry names none
 */
public record AuditEntry(
        Instant time,
        String user,
        String operation,
        Optional<String> subject,
        Optional<String> from,
        int status,
        Optional<String> project) {
    private static final int LONGEST_SUBJECT = 300;

    public AuditEntry {
        subject = subject.map(text -> text.length() > LONGEST_SUBJECT ? text.substring(0, LONGEST_SUBJECT) : text);
    }

    /** An entry about the whole cluster. */
    public AuditEntry(
            Instant time, String user, String operation, Optional<String> subject, Optional<String> from, int status) {
        this(time, user, operation, subject, from, status, Optional.empty());
    }

    /** Whether the entry passes both filters. An empty filter lets all entries pass. */
    public boolean matches(Optional<String> wantedSubject, Optional<String> wantedUser) {
        return (wantedSubject.isEmpty()
                        || wantedSubject.equals(subject)
                        || wantedSubject.equals(subject.map(text -> text.split(": ", 2)[0])))
                && wantedUser.map(user::equals).orElse(true);
    }

    AuditEntry withoutAddress() {
        return new AuditEntry(time, user, operation, subject, Optional.empty(), status, project);
    }
}
