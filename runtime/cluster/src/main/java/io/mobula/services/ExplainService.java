package io.mobula.services;

import io.mobula.attach.message.DirectoryListing;
import io.mobula.cli.job.ExplainSource;
import io.mobula.cli.job.Target;
import io.mobula.report.ClusterStatus;
import java.util.ArrayList;
import java.util.List;

/** Carries out {@code mobula explain}. */
public final class ExplainService implements ExplainSource {
    @Override
    public List<Explained> explain(Target target, String word) {
        DirectoryListing listing = WatchService.directory(target);
        return new DirectoryExplainer(listing.view(), listing.actors(), listing.groups(), listing.jobs())
                .of(word).stream()
                        .map(one -> one.what().equals("job") ? withItsWaits(one, target) : one)
                        .toList();
    }

    /** Adds the driver's own report on its waiting tasks, which its home node has. */
    private static Explained withItsWaits(Explained job, Target target) {
        var reasons = new ArrayList<String>();
        for (ClusterStatus.Wait wait : new StatusService().status(target).waits())
            if (wait.job().equals(job.id())) reasons.add(wait.text());
        reasons.addAll(job.reasons());
        return new Explained(job.what(), job.id(), job.summary(), reasons);
    }
}
