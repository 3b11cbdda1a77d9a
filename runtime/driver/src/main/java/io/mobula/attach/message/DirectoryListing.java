package io.mobula.attach.message;

import io.mobula.control.client.ListedJob;
import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.GroupRecord;
import java.util.List;

/**
 * The actors, groups and jobs of a cluster, for the command line.
 *
 * @param view the nodes with their names
 * @param actors living actors first, then the latest {@value #ENDED_LISTED} ended ones, without their exceptions
 * @param jobs running jobs, and ended ones with living detached actors
 */
public record DirectoryListing(
        ClusterView view, List<ActorRecord> actors, List<GroupRecord> groups, List<ListedJob> jobs) {
    /** The largest number of ended actors in a listing, and of ended groups. A listing must fit into one message. */
    public static final int ENDED_LISTED = 1_000;

    public DirectoryListing {
        actors = List.copyOf(actors);
        groups = List.copyOf(groups);
        jobs = List.copyOf(jobs);
    }
}
