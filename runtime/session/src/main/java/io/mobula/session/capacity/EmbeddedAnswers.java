package io.mobula.session.capacity;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.JobShare;
import io.mobula.core.waiting.JobNote;
import io.mobula.core.waiting.ResourceUsers;
import io.mobula.process.LocalProcess;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Answers an embedded node's questions about capacity from its own process. */
public record EmbeddedAnswers(LocalProcess process, JobShare jobShare) implements NodeQuestions {
    @Override
    public ResourceUsers occupants(Collection<ProcessId> nodes) {
        return ResourceUsers.of(process.self(), process.reports().resourceUsers());
    }

    @Override
    public Jobs jobs() {
        return Jobs.named(Map.of(process.self(), new JobNote("this program", jobShare)));
    }

    @Override
    public void tellWaits(List<String> texts) {}
}
