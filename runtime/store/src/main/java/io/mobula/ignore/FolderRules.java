package io.mobula.ignore;

import io.mobula.api.spi.IgnoreRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rules for the entries of one folder. The first of these that knows an entry decides:
 *
 * <ol>
 *   <li>a line of {@code .mobulaignore} that excludes it, or that sends it and spells its name;
 *   <li>the {@link KnownNames};
 *   <li>a line of {@code .mobulaignore} that sends it by a wildcard;
 *   <li>Git.
 * </ol>
 */
public final class FolderRules extends IgnoreRules {
    /** The folder's path, with a slash at its end. Only the part down to the project is free of links. */
    private final String place;

    private final List<PatternList> ownLists;

    /** Empty if nothing needs consent. */
    private final Optional<GitView> git;

    private final State state;

    private enum State {
        /** The project's own files are not read yet. */
        ABOVE_PROJECT,
        OPEN,
        /** The whole folder needs consent. */
        PRIVATE
    }

    /** Gives the rules to the libraries. */
    public static final class Service implements Reader {
        @Override
        public IgnoreRules above(Path project) throws IOException {
            return LinkRules.around(project, System.getenv());
        }
    }

    private FolderRules(String place, List<PatternList> ownLists, Optional<GitView> git, State state) {
        this.place = place;
        this.ownLists = ownLists;
        this.git = git;
        this.state = state;
    }

    /** The rules for the entries of a project. */
    public static IgnoreRules of(Path project) throws IOException {
        return LinkRules.around(project, System.getenv()).within(project);
    }

    /** The same as {@code of(project).withoutGit()}, but it reads less. */
    public static IgnoreRules withConsent(Path project) throws IOException {
        return around(project, System.getenv()).withoutGit().within(project);
    }

    /** @param variables say where the user's settings of Git are */
    static FolderRules around(Path project, Map<String, String> variables) throws IOException {
        Path real = Files.exists(project) ? project.toRealPath() : project.toAbsolutePath();
        var alone = new FolderRules(placeOf(real), List.of(), Optional.of(GitView.unread(variables)), State.OPEN);
        FolderRules outer = inRepository(real, variables).orElse(alone);
        List<PatternList> lists = outer.ownLists;
        if (isClusterFolder(real))
            lists = PatternList.of(alone.place, KnownNames.OF_CLUSTER).after(lists);
        return new FolderRules(alone.place, lists, outer.git, State.ABOVE_PROJECT);
    }

    /** The rules from the folders above a project. Empty unless it is a part of a repository that does not ignore it. */
    private static Optional<FolderRules> inRepository(Path project, Map<String, String> variables) throws IOException {
        Path top = project;
        while (top != null && !Repository.isAt(top)) top = top.getParent();
        if (top == null || top.equals(project)) return Optional.empty();
        var rules =
                new FolderRules(placeOf(top), List.of(), Optional.of(GitView.unread(variables)), State.ABOVE_PROJECT);
        for (Path folder = top; !folder.equals(project); ) {
            rules = rules.within(folder);
            folder = folder.resolve(project.getName(folder.getNameCount()));
            if (rules.ignoresFolder(folder)) return Optional.empty();
        }
        String path = project.toString();
        return Optional.of(new FolderRules(placeOf(project), rules.ownLists, rules.gitIn(project, path), State.OPEN));
    }

    private static String placeOf(Path folder) {
        return folder.getNameCount() == 0 ? "/" : folder + "/";
    }

    @Override
    public FolderRules within(Path folder) throws IOException {
        boolean isProject = state == State.ABOVE_PROJECT;
        String path = place + folder.getFileName();
        String inner = isProject ? place : path + "/";
        Path file = folder.resolve(OWN_FILE);
        List<PatternList> lists = Files.isRegularFile(file)
                ? PatternList.of(inner, RuleFile.lines(file)).after(ownLists)
                : ownLists;
        if (git.isEmpty()) return new FolderRules(inner, lists, git, State.OPEN);
        if (!isProject && ignoresFolder(folder)) return new FolderRules(inner, lists, git, State.PRIVATE);
        GitView view = (isProject ? git : gitIn(folder, path)).orElseThrow();
        return new FolderRules(inner, lists, Optional.of(view.within(folder, inner)), State.OPEN);
    }

    /** An ignored folder travels if it has tracked files. Its other entries stay ignored, unless the user has sent it. */
    private Optional<GitView> gitIn(Path folder, String path) {
        boolean isSent = PatternList.decisive(ownLists, path, true).isPresent();
        return git.map(view -> view.withAllIgnored(!isSent && view.isNamed(folder, path, true)));
    }

    /** The same rules, but each entry needs consent. */
    FolderRules allPrivate() {
        return new FolderRules(place, ownLists, git, State.PRIVATE);
    }

    @Override
    public FolderRules withoutGit() {
        return new FolderRules(place, ownLists, Optional.empty(), state == State.PRIVATE ? State.OPEN : state);
    }

    @Override
    public Verdict judge(Path entry, boolean isFolder) {
        String name = String.valueOf(entry.getFileName());
        String path = place + name;
        Optional<PatternList.Line> own = PatternList.decisive(ownLists, path, isFolder);
        if (own.isPresent() && !own.get().isException()) return Verdict.EXCLUDED;
        boolean isSpelt = own.isPresent() && own.get().spellsName();
        if (!isSpelt && KnownNames.TOOLS.names(name, isFolder)) return Verdict.EXCLUDED;
        if (isFolder && neverTravels(entry)) return Verdict.EXCLUDED;
        if (git.isEmpty()) return Verdict.TRAVELS;
        if (state == State.PRIVATE) return Verdict.NEEDS_CONSENT;
        if (isSpelt) return Verdict.TRAVELS;
        boolean isPrivate = KnownNames.SECRETS.names(path, isFolder)
                || (own.isEmpty() && git.get().ignores(entry, path, isFolder))
                || (!isFolder && isCopyOfPrivate(entry, name) && !git.get().tracks(path));
        return isPrivate ? Verdict.NEEDS_CONSENT : Verdict.TRAVELS;
    }

    @Override
    public boolean isSentByName(Path entry, boolean isFolder) {
        return PatternList.decisive(ownLists, place + entry.getFileName(), isFolder)
                .filter(line -> line.isException() && line.spellsName())
                .isPresent();
    }

    private boolean isCopyOfPrivate(Path file, String name) {
        for (String original : KnownNames.originalsOf(name))
            if (ignoresFile(file.resolveSibling(original))) return true;
        return false;
    }
}
