package io.mobula.watch;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.ProjectNamespace;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.report.Counts;
import io.mobula.report.EventFields;
import io.mobula.report.EventFields.Kind;
import io.mobula.report.ProgramEnd;
import io.mobula.report.ProgramEnd.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Turns events of the control log into events for users. Events from before this process joined are remembered but not
 * reported, because other nodes have reported them. The log sends its history in several parts, all of them before or
 * together with the first view that lists this process.
 *
 * <p>Pure; confined to the thread of control events.
 */
public final class ClusterNews {
    /** The actors of libraries whose names say what they are, such as {@code replica rents#1}. */
    private static final Pattern NAMED_BY_KIND =
            Pattern.compile("io\\.mobula\\.(serve|train)\\.(Replica|Ingress|Controller|WorkerActor)");

    /** The types of the actors that libraries start for themselves, and end with {@code kill()}. */
    private static final Pattern LIBRARY_ACTOR =
            Pattern.compile("io\\.mobula\\.(data|run|serve|train|tune|workflow)\\..+");

    /** The detail of the death of a driver that has announced its exit, but has not closed its session. */
    public static final String PROGRAM_EXITED = "its program has exited";

    private static final String PROGRAM_ENDED = "its program has ended";

    /**
     * The subject of an event whose text is the driver of a control API's server. Only that driver's home knows what it
     * is, while all nodes report its end, so readers use this event to leave the end out.
     */
    public static final String SERVER_SESSION = "session of the control API";

    /**
     * An event of the cluster in words for users.
     *
     * @param key identifies the event; the same on every node
     */
    public record Notice(String key, Severity severity, String subject, String text, EventFields facts) {
        Notice(String key, Severity severity, String subject, String text) {
            this(key, severity, subject, text, EventFields.NONE);
        }
    }

    private final Function<ProcessId, ProjectName> projects;
    private final Map<ProcessId, String> names = new HashMap<>();
    private Set<ProcessId> present = Set.of();
    /** The last reported states of actors and groups that still exist. */
    private final Map<ActorId, String> actors = new HashMap<>();

    private final Map<GroupId, String> groups = new HashMap<>();

    /** The drivers that have ended normally in this batch. A batch has the deaths before their effects on the directory. */
    private final Set<ProcessId> endedPrograms = new HashSet<>();

    private Optional<ProcessId> self = Optional.empty();

    private boolean listed;
    private boolean live;

    public ClusterNews(Function<ProcessId, ProjectName> projects) {
        this.projects = projects;
    }

    /** Must be called before the first event. */
    public void isProcess(ProcessId own) {
        self = Optional.of(own);
    }

    /**
     * Called when all available events were handled. If the view lists this process by then, the history is complete
     * and later events are reported.
     */
    public void batchEnded() {
        live |= listed;
        endedPrograms.clear();
    }

    public List<Notice> heard(ControlEvent event) {
        var news = new ArrayList<Notice>();
        switch (event) {
            case ControlEvent.Viewed(ClusterView view) -> viewed(view, news);
            case ControlEvent.Died died -> died(died, news);
            case ControlEvent.Directed(DirectoryChange change) -> {
                change.groups().forEach(group -> group(group, news));
                change.actors().forEach(actor -> actor(actor, news));
            }
            case ControlEvent.HeardUpTo _, ControlEvent.Settled _, ControlEvent.EarlierDeaths _ -> {}
        }
        return live ? news : List.of();
    }

    private void viewed(ClusterView view, List<Notice> news) {
        listed |= self.isPresent()
                && view.processes().stream().anyMatch(node -> node.process().equals(self.get()));
        var now = new HashSet<ProcessId>();
        for (ClusterView.Node node : view.nodes()) {
            now.add(node.process());
            names.put(node.process(), node.name());
            if (present.contains(node.process())) continue;
            news.add(joined(node.name(), node.process(), node.address()));
        }
        present = now;
    }

    public static Notice joined(String name, ProcessId node, String address) {
        String text = "%s joined as %s at %s".formatted(name, node, address);
        return new Notice("joined " + node, Severity.INFO, name, text);
    }

    private void died(ControlEvent.Died died, List<Notice> news) {
        ProcessId process = died.process();
        boolean inOrder =
                died.cause() == ControlEvent.Cause.LEFT || died.detail().equals(PROGRAM_EXITED);
        String name = nameOf(process);
        if (process.isExecutor()) {
            // A normal end is no news: the end of the job or of the node is reported.
            String text = "a job's process on %s (%s) died: %s".formatted(name, process, died.detail());
            if (!inOrder) news.add(new Notice("died " + died.index(), Severity.ERROR, name, text));
            return;
        }
        names.remove(process);
        if (inOrder && !process.isNode()) endedPrograms.add(process);
        String who = name.equals(process.toString()) ? name : name + " (" + process + ")";
        String text = process.isNode()
                ? who + (inOrder ? " left the cluster" : " died: " + died.detail())
                : "the job of " + who + (inOrder ? " ended: " : " was lost: ") + died.detail();
        Severity severity = inOrder ? Severity.INFO : process.isNode() ? Severity.ERROR : Severity.WARNING;
        var end = inOrder ? new ProgramEnd(Outcome.ENDED, "") : new ProgramEnd(Outcome.LOST, died.detail());
        EventFields facts = process.isNode() ? EventFields.of(Kind.NODE_GONE) : EventFields.of(Kind.PROGRAM_GONE, end);
        news.add(new Notice("died " + died.index(), severity, name, text, facts));
    }

    /** The end that a driver has told its home. */
    public static Notice outcome(String driver, ProgramEnd told) {
        var end = new ProgramEnd(told.outcome(), JobTally.cut(told.cause()));
        String how = switch (end.outcome()) {
            case SUCCEEDED -> " has succeeded";
            case FAILED -> " has failed";
            case CANCELLED -> " was cancelled";
            case LOST -> " was lost";
            case ENDED -> " has ended";
        };
        Severity severity = switch (end.outcome()) {
            case FAILED -> Severity.ERROR;
            case LOST -> Severity.WARNING;
            case SUCCEEDED, CANCELLED, ENDED -> Severity.INFO;
        };
        String text = "the program of " + driver + how + (end.cause().isEmpty() ? "" : ": " + end.cause());
        return new Notice("outcome " + driver, severity, driver, text, EventFields.of(Kind.PROGRAM_OUTCOME, end));
    }

    /** The name of the process's node; otherwise its id. */
    private String nameOf(ProcessId process) {
        return names.getOrDefault(process.node(), process.toString());
    }

    private void actor(ActorRecord actor, List<Notice> news) {
        String state = actor.epoch() + " " + actor.state().getClass().getSimpleName();
        if (state.equals(actor.isDead() ? actors.remove(actor.id()) : actors.put(actor.id(), state))) return;
        boolean again = actor.epoch() > 1;
        String title = title(actor.spec());
        String subject = actor.id().toString();
        String key =
                NodeEvent.key(ProjectNamespace.parse(actor.spec().namespace()).project(), actor.id() + " " + state);
        switch (actor.state()) {
            case ActorRecord.Placed _ -> {}
            case ActorRecord.Waiting waiting ->
                news.add(new Notice(
                        key,
                        again ? Severity.WARNING : Severity.INFO,
                        subject,
                        title + (again ? " waits for its restart: " : " waits for its start: ") + waiting.why()));
            case ActorRecord.Alive(ProcessId at) ->
                news.add(new Notice(
                        key,
                        Severity.INFO,
                        subject,
                        title + (again ? " restarted" : " started") + " on " + nameOf(at)
                                + (again ? " (restart " + (actor.epoch() - 1) + ")" : "")));
            case ActorRecord.Dead dead
            when hasEndedWithProgram(actor.spec(), dead) ->
                news.add(new Notice(key, Severity.INFO, subject, title + " ended: " + PROGRAM_ENDED));
            case ActorRecord.Dead dead -> {
                Severity severity = severity(dead);
                String how = severity == Severity.INFO ? " ended: " : " died: ";
                news.add(new Notice(key, severity, subject, title + how + why(actor.spec(), dead)));
            }
        }
    }

    private boolean hasEndedWithProgram(ActorSpec spec, ActorRecord.Dead dead) {
        return endedPrograms.contains(spec.job())
                && (dead.cause() == ActorEnd.OWNER_ENDED || dead.cause() == ActorEnd.GROUP_REMOVED);
    }

    /** A library's plain {@code kill()} is no fault. A kill that gives a reason keeps it. */
    private static String why(ActorSpec spec, ActorRecord.Dead dead) {
        return dead.isPlainKill() && LIBRARY_ACTOR.matcher(spec.type()).matches()
                ? "Mobula has stopped it"
                : dead.why();
    }

    private static Severity severity(ActorRecord.Dead dead) {
        return switch (dead.cause()) {
            case KILLED, STOPPED, UNREACHABLE, OWNER_ENDED, FORGOTTEN, MOVED -> Severity.INFO;
            case CREATION_FAILED, NODE_DIED, GROUP_REMOVED, INFEASIBLE, OVER_QUOTA -> Severity.ERROR;
        };
    }

    private static String title(ActorSpec spec) {
        if (spec.type().equals(ShardRequest.Shard.class.getName())) return "key shard " + spec.name();
        if (NAMED_BY_KIND.matcher(spec.type()).matches()) return "actor " + spec.name();
        String type = spec.type()
                .substring(Math.max(spec.type().lastIndexOf('.'), spec.type().lastIndexOf('$')) + 1);
        return "actor " + type + (spec.name().isEmpty() ? "" : " " + spec.name());
    }

    private void group(GroupRecord group, List<Notice> news) {
        String state = group.epoch() + " " + group.state().getClass().getSimpleName();
        boolean over = group.isRemoved();
        if (state.equals(over ? groups.remove(group.id()) : groups.put(group.id(), state))) return;
        String subject = group.id().toString();
        String title = group.spec().name().isEmpty()
                ? "a placement group"
                : "placement group " + group.spec().name();
        String key = NodeEvent.key(projects.apply(group.spec().job()), group.id() + " " + state);
        switch (group.state()) {
            case GroupRecord.Placed _ -> {}
            case GroupRecord.Waiting waiting ->
                news.add(new Notice(key, Severity.INFO, subject, title + " waits: " + waiting.why()));
            case GroupRecord.Ready ready ->
                news.add(new Notice(
                        key,
                        Severity.INFO,
                        subject,
                        "%s is ready: %s on %s"
                                .formatted(
                                        title,
                                        Counts.of(ready.nodes().size(), "bundle"),
                                        Counts.of(
                                                ready.nodes().stream()
                                                        .distinct()
                                                        .count(),
                                                "node"))));
            case GroupRecord.Removed removed -> {
                String why = endedPrograms.contains(group.spec().job()) ? PROGRAM_ENDED : removed.why();
                news.add(new Notice(key, Severity.INFO, subject, title + " was removed: " + why));
            }
        }
    }
}
